import type { z } from 'zod'
import type { AutoWireHints, InputTypes } from './ports'

/** A label and value shown on the brick’s card on the canvas. */
export interface BrickRow {
  label: string
  value: string
  /** The key of a note of the brick, which replaces `value` after a dry run: an amount, `waiting`, `closed` or an error code. */
  note?: string
  /** The setting that the row shows, if its default says nothing, as a timeout’s does. The row is then shown only for another value. */
  unlessDefault?: string
}

/** Where a source’s document comes from, and which outputs have it. */
export interface DocumentHints {
  /** `request`: the brick requests the document from the URL in `setting`. `sample`: that setting holds an example of it. */
  origin: 'request' | 'sample'
  setting: string
  /** The outputs with the parsed and the unparsed document. */
  json: string
  text?: string
}

/** What a brick that decides was given and has output in a dry run. */
export interface Decision<Config> {
  config: Config
  outputs: Readonly<Record<string, unknown>>
  /** Formats the value at an input. Returns undefined if none has arrived there. */
  showInput(port: string): string | undefined
  /** Names the value at an input, if it has a name. */
  nameInput(port: string): string | undefined
  /** Whether the workflow has several values, so that a value alone does not say which one is meant. */
  hasSeveralValues: boolean
  /** Formats a typed text as a value of an input’s type. */
  showTyped(port: string, text: string): string
}

/** An integer that a brick can write with decimals. */
export interface ScalableInteger {
  /** Its key in the setting, such as `order.price`. */
  path: string
  port: string
  /** Whether the type of its input allows a fraction. */
  mayHaveFraction: boolean
}

/** How the editor shows, finds and wires a brick. Nothing here affects a run. */
export interface EditorHints<Config> {
  /** The line under the title on the canvas. */
  subtitle?(config: Config): string
  /** The rows of the brick’s card on the canvas, which counts those that it has no room for. They should not repeat the subtitle. */
  rows?(config: Config): BrickRow[]
  /** The settings that the editor adds the brick with when it was found by one of these terms. The options of a select need no entry. */
  searchPresets?: readonly { terms: readonly string[]; settings: Readonly<Record<string, z.core.util.JSONType>> }[]
  /** Says what is missing and what to enter, if a setting whose default is only an example is left out. */
  describeMissing?(config: Config): string
  /** The trigger that the editor adds for this brick, if it cannot work on a schedule. */
  requiredTrigger?(config: Config): { brick: string; config?: Readonly<Record<string, z.core.util.JSONType>> }
  /** For a source whose output is a document: the inspector shows it below a setting, and a click on one of its fields makes a value. */
  document?: DocumentHints
  /** For a setting that maps integers to their decimals: the inspector shows a field for each, and asks for those that need one. */
  decimals?: { setting: string; integers(config: Config, inputs: InputTypes): ScalableInteger[] }
  /** Says what the brick found in a dry run, as a clause such as “12.4 is not above 50”. By default, its explanation is shown. */
  describeDecision?(decision: Decision<Config>): string
  /** The settings that the editor adds the brick with, if a default would make it look finished. */
  initialSettings?: Readonly<Record<string, z.core.util.JSONType>>
  /** The options that a select offers for these input types, by its setting. */
  fittingOptions?(inputs: InputTypes): Readonly<Record<string, readonly string[]>>
  /** The option that a select takes for these input types, if the user has chosen none and the present one does not fit. */
  proposedOptions?(config: Config, inputs: InputTypes): Readonly<Record<string, string>>
  /** The inputs that these settings ignore. The card leaves them out, unless they are wired. */
  ignoredInputs?(config: Config): readonly string[]
  /** The ports besides `run` that the brick has while the setting that names its other ports is missing. */
  fixedPorts?: { inputs?: readonly string[]; outputs?: readonly string[] }
  /** Says which outputs to wire to the next brick, if they are not the first ones. */
  autoWireHints?: AutoWireHints
}
