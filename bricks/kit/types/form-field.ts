/** The max length of a value that a person types into a form, and the max number of a form’s fields. */
export const FORM_LIMITS = { length: 200, fields: 12 } as const

/** The name of a form’s field. */
export const FIELD_NAME = /^[a-z][A-Za-z0-9_]{0,31}$/

/** A form’s field, with its wire type. */
export interface FormField {
  name: string
  type: string
}

/** A field with the text that a person has typed into it. */
export type TypedValue = { name: string; type: string; value: string }

/** Returns the unit that is shown beside a field’s value. */
export const unitOfField = ({ type }: FormField): string | undefined => (type === 'time' ? 'UTC' : /^decimal\((.+)\)$/.exec(type)?.[1])
