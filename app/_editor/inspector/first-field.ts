/** The attribute that marks a field of the form, so that other components can focus it. */
export const FIELD_MARK = 'data-field'

const CONTROLS =
  'input:not([data-field-action]), textarea, [contenteditable=true], select, [role=combobox], [role=switch], [role=checkbox], [role=radio], button:not([data-field-action])'

const TEXT_CONTROLS = 'input:not([data-field-action], [aria-hidden]), textarea, [contenteditable=true]'

/** Finds the field of a setting’s dotted path. A value inside a setting may have a field of its own. */
function findField(root: ParentNode, path: string): Element | null {
  const marked = (name: string) => root.querySelector(`[${FIELD_MARK}="${CSS.escape(name)}"]`)
  return marked(path) ?? marked(path.replace(/\..*/, ''))
}

/** Focuses the named field of the form, or else its first field. Returns false if no field is visible. */
export function focusField(root: ParentNode, name?: string): boolean {
  const field = name === undefined ? root : findField(root, name)
  // A button beside a field’s label, such as “From an ABI”, comes before its text.
  const text = name === undefined ? undefined : field?.querySelector<HTMLElement>(TEXT_CONTROLS)
  const control = text ?? field?.querySelector<HTMLElement>(CONTROLS)
  if (!control) return false
  control.scrollIntoView({ block: 'nearest' })
  control.focus()
  return true
}
