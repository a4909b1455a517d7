/** Where the zoom is to be: keys pressed in a row add up, and so do those pressed before the canvas was first shown whole. */
export interface ZoomAim {
  /** A step of the zoom that now stands at `now`; gives the zoom to go to, within `takesMs`. */
  by(factor: number, now: number, takesMs: number): number
  to(zoom: number, takesMs: number): number
  /** Drops the target of a running zoom that another view replaces, so that the next step starts from the current zoom. */
  cancel(): void
  /** The zoom to open with where all fits at `fitted`; undefined if nobody has asked for another. */
  open(fitted: number): number | undefined
}

export function createZoomAim(nowMs: () => number = () => performance.now()): ZoomAim {
  let aimed: { zoom: number; untilMs: number } | undefined
  let early: ((fitted: number) => number) | undefined
  let isOpen = false
  const aim = (zoom: number, takesMs: number, asked: (fitted: number) => number) => {
    if (!isOpen) early = asked
    aimed = { zoom, untilMs: nowMs() + takesMs }
    return zoom
  }
  return {
    by(factor, now, takesMs) {
      const before = early
      return aim((aimed && nowMs() < aimed.untilMs ? aimed.zoom : now) * factor, takesMs, (fitted) => (before?.(fitted) ?? fitted) * factor)
    },
    to: (zoom, takesMs) => aim(zoom, takesMs, () => zoom),
    cancel() {
      aimed = undefined
    },
    open(fitted) {
      const zoom = early?.(fitted)
      isOpen = true
      early = undefined
      aimed = undefined
      return zoom
    },
  }
}
