/** The closed set of form widgets, owned by the app; named in a config field’s `.meta({ widget })`. */
export type Widget =
  | 'text'
  | 'url'
  | 'pair'
  | 'cron'
  | 'duration'
  | 'code'
  | 'formula'
  | 'path'
  | 'chain'
  | 'contract'
  | 'abi-function'
  | 'headers'
  | 'secret'
  | 'select'
  | 'toggle'
  | 'number'
  | 'list'
  | 'map'

/** Languages that fields with the widget `code` may hold. A `javascript` field beside a setting `language` of `typescript` holds that. */
export type CodeLanguage = 'javascript' | 'json' | 'template' | 'graphql'

/** What a brick does with an item of a contract’s ABI. */
export type AbiUse = 'read' | 'write' | 'event'

declare module 'zod' {
  interface GlobalMeta {
    widget?: Widget
    unit?: string
    placeholder?: string
    /** Shown behind “More settings”. */
    advanced?: boolean
    /** What is written in a field with the widget `code`. */
    language?: CodeLanguage
    /** The names that a formula sees, where they are not the brick’s inputs. */
    variables?: readonly string[]
    /** What the values of a map are, where they are no plain text. */
    values?: 'types'
    /** What people call the choices of an enum whose codes are not their names. */
    names?: Readonly<Record<string, string>>
    /** Which names are suggested in a field with the widget `text`. */
    suggest?: 'time-zones'
    /** What a field with the widget `abi-function` names: a function that is read, one that is called to write, or an event. */
    abi?: AbiUse
  }
}
