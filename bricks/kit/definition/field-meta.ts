/** The form widgets that the app implements. A config field selects one with `.meta({ widget })`. */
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
  | 'substrate-chain'
  | 'substrate-entry'
  | 'substrate-arguments'
  | 'substrate-amounts'
  | 'headers'
  | 'secret'
  | 'select'
  | 'toggle'
  | 'number'
  | 'list'
  | 'map'
  | 'source'
  | 'sources'
  | 'calls'

/** The languages of the `code` widget. A `javascript` field holds TypeScript if the brick’s `language` setting is `typescript`. */
export type CodeLanguage = 'javascript' | 'json' | 'template' | 'graphql'

/** How a brick uses an item of a contract’s ABI: it reads from a function, writes through a function, or listens for an event. */
export type AbiUse = 'read' | 'write' | 'event'

/** Adds the form metadata of config fields to the type of zod’s `.meta()`. */
declare module 'zod' {
  interface GlobalMeta {
    widget?: Widget
    unit?: string
    placeholder?: string
    /** Puts the field under “More settings”. */
    advanced?: boolean
    /**
     * Marks the default as an example that the author must replace or confirm. It is a `value`, such as a pair, or an
     * `endpoint`, such as a URL or a contract. The setting is then required. The example is the editor’s placeholder, and gives an
     * incomplete brick its ports.
     */
    exampleDefault?: 'endpoint' | 'value'
    /** The release that added this optional setting without raising the brick’s version. A bundle that has it needs nodes of that release. */
    since?: string
    /** A confirmation may guess this setting while it is absent, so the editor also stores its default if the user chooses that. */
    isGuessed?: boolean
    /** The language of a field with the `code` widget. */
    language?: CodeLanguage
    /** The variables available in a formula field, if they are not the brick’s inputs. */
    variables?: readonly string[]
    /** Set to `types` if the values of a map field are wire types instead of plain text. */
    values?: 'types'
    /** Display names for an enum’s values. */
    names?: Readonly<Record<string, string>>
    /** The autocomplete list for a field with the `text` widget. */
    suggest?: 'time-zones'
    /** The kind of ABI item that a field with the `abi-function` widget refers to. */
    abi?: AbiUse
    /** The kinds of entry that a field with the `substrate-entry` widget offers. */
    kinds?: readonly ('storage' | 'constant' | 'api' | 'event' | 'call')[]
  }
}
