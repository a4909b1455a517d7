/** Where a field stands in the form, for focusing it from elsewhere. */
export const FIELD_MARK = 'data-field'

const CONTROLS =
  'input, textarea, [contenteditable=true], select, [role=combobox], [role=switch], [role=checkbox], [role=radio], button:not([data-field-action])'

/** Puts the focus into a field of the form, or the first there is; false when there is none in view. */
export function focusField(root: ParentNode, name?: string): boolean {
  const field = name === undefined ? root : root.querySelector(`[${FIELD_MARK}="${CSS.escape(name)}"]`)
  const control = field?.querySelector<HTMLElement>(CONTROLS)
  if (!control) return false
  control.scrollIntoView({ block: 'nearest' })
  control.focus()
  return true
}
