const RETRY_FRAMES = 40

let inputCount = 0
if (typeof window !== 'undefined') for (const kind of ['keydown', 'pointerdown']) addEventListener(kind, () => inputCount++, true)

/** Counts key and button presses, so that deferred work can detect that the user has acted in the meantime. */
export const userInputCount = (): number => inputCount

let keptOff: { id: string; since: number } | undefined

/** Stops {@link focusBrick} from taking the focus out of a brick’s form, until the user presses something. */
export function keepFocusOffBrick(id: string): void {
  keptOff = { id, since: inputCount }
}

/**
 * Focuses a brick, and keeps doing so while the view moves, because a brick is rendered only once it is in view. It stops if the user has
 * pressed something after `since`.
 */
export function focusBrick(id: string, since = inputCount, frames = RETRY_FRAMES): void {
  const isKeptOff = keptOff?.id === id && keptOff.since === inputCount
  if (inputCount !== since || isKeptOff) return
  const brick = topCanvas()?.querySelector<HTMLElement>(`.react-flow__node[data-id="${CSS.escape(id)}"]`)
  if (brick && document.activeElement !== brick) brick.focus({ preventScroll: true })
  if (frames > 0) requestAnimationFrame(() => focusBrick(id, since, frames - 1))
}

/** Focuses the canvas itself. */
export const focusPane = (): void => topCanvas()?.focus({ preventScroll: true })

/** The duration of a viewport animation, ms. It is 0 if the user prefers reduced motion. */
export const viewportAnimationMs = (): number => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : 160)

/** Returns the canvas on top. A custom brick opens in a dialog with a canvas of its own, which comes later in the document. */
export const topCanvas = (): HTMLElement | undefined => [...document.querySelectorAll<HTMLElement>('.react-flow')].at(-1)
