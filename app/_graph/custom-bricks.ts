import * as z from 'zod'
import { formatSetting, type SettingSchema } from '@/app/_format/format-setting'
import { autoWirePorts, type Brick, type BrickKind, type InputPort, inputPorts, markPaymentInputs, truncate } from '@/bricks/kit'
import {
  type BrickDefinition,
  type Catalogue,
  definitionsUsed,
  findBrick,
  type Graph,
  isCustom,
  knownType,
  type Parameter,
  ROWS,
} from '@/engine/core'
import { brickIconOf } from './marks/custom-icon-names'

/** A custom brick has the first of these kinds that it contains. */
const KINDS: readonly BrickKind[] = ['trigger', 'settle', 'effect', 'agree', 'observe', 'state', 'flow']
const ANY_SETTINGS = z.looseObject({})

const origins = new WeakMap<Brick, { definition: BrickDefinition; kinds: ReadonlySet<BrickKind> }>()

/** Returns the definition behind a synthetic brick, or undefined for a built-in one. */
export const definitionOf = (brick: Brick | undefined): BrickDefinition | undefined => brick && origins.get(brick)?.definition

/** Like `inputPorts`, but a payment’s inputs are marked, and a custom brick has a `run` input only if its definition has one. */
export const inputsOf = (brick: Brick, config: unknown): Record<string, InputPort> =>
  markPaymentInputs(brick, inputPorts(origins.has(brick) ? { ...brick, kind: 'trigger' } : brick, config))

/** Like `autoWirePorts`, but a custom brick’s first signal controls later bricks whatever its kind is, because it may contain a condition. */
export const autoWirePortsOf: (brick: Brick, outputs: Readonly<Record<string, string>>) => ReturnType<typeof autoWirePorts> = (
  brick,
  outputs,
) => autoWirePorts(origins.has(brick) ? { kind: 'flow' } : brick, outputs)

/** Whether a brick is of a kind, or is a custom brick that contains one. */
export const hasKind = (brick: Brick | undefined, ...kinds: BrickKind[]): boolean =>
  brick !== undefined && kinds.some((kind) => brick.kind === kind || origins.get(brick)?.kinds.has(kind))

/**
 * Describes a custom brick as a `Brick`, so that the editor can draw, list and wire it. It cannot run: the compiler expands instances before
 * it looks bricks up. `definitions` holds the custom bricks nested in it.
 */
export function syntheticBrick(definition: BrickDefinition, definitions: readonly BrickDefinition[], catalogue: Catalogue): Brick {
  const { id, version, name, help, icon, inputs, outputs, parameters, repeat } = definition
  const inner = [definition, ...definitionsUsed(definition.nodes, definitions)]
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => (isCustom(node) || node.disabled ? [] : (findBrick(catalogue, node.brick, node.version) ?? [])))
  const kinds = new Set(inner.map(({ kind }) => kind))
  // Parameters may still change what an inner write calls, so any call counts as a payment.
  const pays = inner.some(({ settle }) => settle && !settle.feed && !settle.answers)
  const textIn = (config: Record<string, unknown>, parameter: Parameter) =>
    shorten(formatParameter(parameter, Object.hasOwn(config, parameter.name) ? config[parameter.name] : parameter.default), 80)
  // A number means nothing without its label, so only a name or an address can be the subtitle.
  const isNaming = ({ type }: Parameter) => type === 'text' || type === 'choice'
  const keysIn = ({ [ROWS]: table }: Record<string, unknown>) =>
    repeat && Array.isArray(table) ? table.map((row) => formatSetting(Object(row)[repeat.key])) : undefined
  const brick: Brick = {
    id,
    version,
    kind: KINDS.find((kind) => kinds.has(kind)) ?? 'transform',
    title: name,
    summary: help,
    icon: brickIconOf(icon),
    needs: [],
    config: ANY_SETTINGS,
    inputs: Object.fromEntries(
      inputs.map((port) => [
        port.name,
        {
          title: port.label,
          accepts: [port.type === 'any' ? 'any' : knownType(port.type)],
          optional: port.type === 'signal',
          ...(pays && port.type !== 'signal' && { isPayment: true }),
        },
      ]),
    ),
    outputs: Object.fromEntries(outputs.map((port) => [port.name, knownType(port.type)])),
    editor: {
      subtitle(config) {
        const keys = keysIn(config)
        if (keys) return keys.length === 1 ? '1 row' : `${keys.length} rows`
        return parameters.map((one) => (isNaming(one) ? textIn(config, one) : '')).find(Boolean) ?? 'Custom brick'
      },
      rows(config) {
        const keys = keysIn(config)
        if (!keys && parameters.length === 1 && parameters.every(isNaming)) return []
        return parameters
          .map((one) =>
            keys && one.name === repeat?.key
              ? { label: shorten(repeat.label, 20), value: shorten(keys.join(', '), 80) }
              : { label: shorten(one.label || one.name, 20), value: textIn(config, one) },
          )
          .filter(({ value }) => value)
      },
    },
  }
  origins.set(brick, { definition, kinds })
  return brick
}

const shorten = (text: string, maxLength: number): string => (text.length > maxLength ? `${truncate(text, maxLength - 1)}…` : text)

/** Formats a parameter’s value like the first setting that it fills entirely. */
export function formatParameter({ settings }: Pick<Parameter, 'settings'>, value: unknown, schema?: SettingSchema): string {
  const path = settings.find(({ text }) => text === undefined)?.path
  // A table’s row that overrides nothing is shown as its key.
  const keyOrRow = (row: unknown) => (Object.keys(Object(row)).length === 1 ? Object.values(Object(row))[0] : row)
  return formatSetting(path?.at(-1) === ROWS && Array.isArray(value) ? value.map(keyOrRow) : value, { schema, path })
}

/** Replaces the custom bricks in a catalogue with those of a graph, in place. */
export function setCustomBricks(catalogue: Map<string, Brick>, { meta: { definitions = [] } }: Graph): void {
  for (const [key, { id }] of catalogue) if (isCustom({ brick: id })) catalogue.delete(key)
  // Of two definitions with one id and version, `findDefinition` takes the first.
  for (const definition of definitions.toReversed())
    catalogue.set(`${definition.id}@${definition.version}`, syntheticBrick(definition, definitions, catalogue))
}

/** Returns a catalogue that also has the custom bricks of a graph. */
export function withCustomBricks(catalogue: Catalogue, graph: Graph): Catalogue {
  if (!graph.meta.definitions) return catalogue
  const copy = new Map(catalogue)
  setCustomBricks(copy, graph)
  return copy
}
