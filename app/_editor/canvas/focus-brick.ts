const FRAMES = 40

let acts = 0
if (typeof window !== 'undefined') for (const kind of ['keydown', 'pointerdown']) addEventListener(kind, () => acts++, true)

/** How often a key or a button was pressed: what waits for a frame tells by it whether the user went on meanwhile. */
export const userActs = (): number => acts

/**
 * Puts the keyboard on a brick of the canvas, and keeps it there while the view moves: bricks are drawn only when they come into it. Whoever
 * pressed something since is left where they are.
 */
export function focusBrick(id: string, since = acts, frames = FRAMES): void {
  if (acts !== since) return
  const brick = topCanvas()?.querySelector<HTMLElement>(`.react-flow__node[data-id="${CSS.escape(id)}"]`)
  if (brick && document.activeElement !== brick) brick.focus({ preventScroll: true })
  if (frames > 0) requestAnimationFrame(() => focusBrick(id, since, frames - 1))
}

/** Puts the keyboard on the canvas itself. */
export const focusPane = (): void => topCanvas()?.focus({ preventScroll: true })

/** The length of a movement of the view, ms; none for those who asked for none. */
export const moveMs = (): number => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : 160)

/** Returns the canvas on top. A custom brick opens in a dialog with a canvas of its own, which comes later in the document. */
export const topCanvas = (): HTMLElement | undefined => [...document.querySelectorAll<HTMLElement>('.react-flow')].at(-1)
