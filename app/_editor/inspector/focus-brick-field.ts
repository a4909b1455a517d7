import { keepFocusOffBrick, userInputCount } from '../canvas/focus-brick'
import { focusField } from './first-field'

/** A form may still be loading, and a menu that closes takes the focus back, so the focus is set again for a while. */
const RETRY_FRAMES = 30

/** Focuses a field in a brick’s form, unless the user presses something first. */
export function focusBrickField(node: string, field: string): void {
  const since = userInputCount()
  keepFocusOffBrick(node)
  let hasFocused = false
  function focus(framesLeft: number) {
    if (userInputCount() !== since) return
    // A custom brick opens in a dialog with a form of its own, which comes later in the document.
    const form = [...document.querySelectorAll(`[data-brick-form="${CSS.escape(node)}"]`)].at(-1)
    const isInOtherField = hasFocused && document.activeElement?.matches('input, textarea, [contenteditable=true]')
    if (form && !isInOtherField && focusField(form, field)) hasFocused = true
    if (framesLeft > 0) requestAnimationFrame(() => focus(framesLeft - 1))
  }
  focus(RETRY_FRAMES)
}
