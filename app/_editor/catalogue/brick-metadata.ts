import { type Brick, type BrickKind, type InputPort, type OutputTypes, omittedExamples, outputTypes } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'
import { withoutExamplePorts } from './fixed-ports'

/** A brick’s palette entry and default ports. It is plain data that comes with the page, so the palette needs no brick definitions. */
export interface BrickMetadata {
  id: string
  version: number
  kind: BrickKind
  title: string
  summary: string
  keywords?: readonly string[]
  icon: string
  inputs: Record<string, InputPort>
  /** Absent if the outputs depend on settings or wires that a new brick lacks. */
  outputs?: OutputTypes
  /** Set if the default settings are invalid, so that the user must choose some. */
  bare?: true
  /** The settings that it is added with. */
  initial?: GraphNode['config']
}

/** Extracts the metadata from a brick’s definition. */
export function brickMetadataOf(brick: Brick): BrickMetadata {
  const { id, version, kind, title, summary, keywords, icon, config, inputs, outputs } = brick
  const initial = initialSettings(brick, {})
  const { success, data } = config.safeParse({})
  const outputPorts = success || typeof outputs !== 'function' ? attempt(() => outputTypes(brick, data, {})) : undefined
  const inputPorts = typeof inputs === 'function' ? (success ? inputs(data) : {}) : inputs
  return {
    id,
    version,
    kind,
    title,
    summary,
    icon,
    ...(keywords === undefined ? {} : { keywords }),
    inputs: withoutExamplePorts(brick, initial, 'inputs', inputPorts),
    ...(outputPorts === undefined ? {} : { outputs: withoutExamplePorts(brick, initial, 'outputs', outputPorts) }),
    ...(success ? {} : { bare: true }),
    ...(Object.keys(initial).length > 0 ? { initial } : {}),
  }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    // The output type depends on what is wired to the brick.
    return undefined
  }
}

/** The placeholder bricks, each with its initial settings. */
const placeholderSettings = new WeakMap<Brick, GraphNode['config']>()

/**
 * Returns the settings that the editor writes into a new brick. Of the examples, it writes only a currency pair, which the card shows. Any
 * other example would make the brick look finished.
 */
export function initialSettings(brick: Brick, settings: GraphNode['config']): GraphNode['config'] {
  const ofPlaceholder = placeholderSettings.get(brick)
  if (ofPlaceholder) return ofPlaceholder
  const pairs = omittedExamples(brick, settings).filter(({ widget }) => widget === 'pair')
  return { ...brick.editor?.initialSettings, ...Object.fromEntries(pairs.map(({ name, value }) => [name, value])) }
}

/** Whether a brick is a placeholder whose definition has not loaded yet. */
export const isPlaceholderBrick = (brick: Brick): boolean => placeholderSettings.has(brick)

/**
 * Creates a placeholder for a brick whose definition has not loaded. It can be listed, placed and wired, but not compiled, and accepts only
 * its default settings.
 */
export function placeholderBrick({ bare, outputs, initial = {}, ...facts }: BrickMetadata): Brick {
  const accepts = (settings: object) => !bare && Object.entries(settings).every(([name, value]) => value === initial[name])
  const brick: Brick = {
    ...facts,
    needs: [],
    config: {
      shape: {},
      safeParse: (settings: object) => (accepts(settings) ? { success: true, data: {} } : { success: false, error: { issues: [] } }),
      parse(settings: object) {
        if (!accepts(settings)) throw new Error(`The definition of “${facts.title}” has not loaded yet.`)
        return {}
      },
    },
    outputs() {
      if (!outputs) throw new Error(`The definition of “${facts.title}” has not loaded yet.`)
      return outputs
    },
  }
  placeholderSettings.set(brick, initial)
  return brick
}
