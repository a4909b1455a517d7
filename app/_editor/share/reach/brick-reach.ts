import { type Brick, Fault } from '@/bricks/kit'
import { hostsOfSecret, reachedHosts } from '@/bricks/kit/definition/permissions'
import { type Binding, type Json, PLACEHOLDER, valueAt, withValueAt } from '@/engine/core'
import { formFields } from '../../inspector/schema-fields'

/** The hosts and chains that one built-in brick accesses with its settings. `writes` is set only by a brick that fixes its own chain. */
export type DeclaredResources = Record<'hosts' | 'reads' | 'writes', readonly string[]>

const KINDS = ['hosts', 'reads', 'writes'] as const
const PROBE_TEXTS = ['https://probe.invalid/', 'probe.invalid', 'PROBE/PROBE']

/** Reads what a brick declares for some settings. Returns undefined if it cannot, as for a URL that does not parse. */
export function declaredResources(
  brick: Brick,
  config: unknown,
): (DeclaredResources & { secrets: { name: string; hosts: string[] }[] }) | undefined {
  try {
    const permissions = brick.permissions?.(config) ?? {}
    const secrets = (permissions.secrets ?? []).map((name) => ({ name, hosts: hostsOfSecret(permissions, name) }))
    const call = brick.settle?.extrinsic?.(config)
    return { hosts: reachedHosts(permissions), reads: permissions.chainsRead ?? [], writes: call ? [call.chain] : [], secrets }
  } catch (error) {
    if (error instanceof Fault || error instanceof TypeError) return undefined
    throw error
  }
}

/**
 * Finds which of a brick’s resources (hosts and chains) a parameter can change. A brick declares them as a function of its settings, so
 * this calls that function with other values in the bound setting. The values come from the brick’s schema, never from the parameter’s own
 * description.
 */
export function resourcesChangedBy(brick: Brick, config: Json, name: string, { path, text }: Binding): (keyof DeclaredResources)[] {
  if (!brick.permissions && !brick.settle?.extrinsic) return []
  const resourcesWith = (value: Json) => declaredResources(brick, withValueAt(config, path, value))
  const declared = declaredResources(brick, config)
  // The probe is a digit, because digits are valid in a host, a port, a path and a chain id. The text’s other placeholders get the same
  // value in the baseline and in the probe.
  const filled = (digit: string) => text?.replace(PLACEHOLDER, (_, other) => (other === name ? digit : '1')) ?? ''
  const base = text === undefined ? declared : resourcesWith(filled('1'))
  const probes = text === undefined ? probesFor(brick, path, valueAt(config, path)) : [filled('2')]
  const results = probes.flatMap((value) => resourcesWith(value) ?? [])
  // A value that cannot be evaluated shows that the resources are computed from this setting.
  if (!base || results.length < probes.length) return KINDS.filter((kind) => declared?.[kind].length)
  const keyOf = (resources: readonly string[]) => [...new Set(resources)].sort().join(' ')
  return KINDS.filter((kind) => results.some((result) => keyOf(result[kind]) !== keyOf(base[kind])))
}

function probesFor(brick: Brick, path: Binding['path'], value: Json | undefined): Json[] {
  const field = formFields(brick).find(({ name }) => name === path[0])?.schema
  const choices = [...(field?.enum ?? field?.items?.enum ?? [])]
  if (choices.length > 0) return Array.isArray(value) ? choices.map((choice) => [choice]) : choices
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'number') return [value + 1]
  if (value === undefined || value === null) return PROBE_TEXTS
  const replaced = PROBE_TEXTS.map((probe) => withTexts(value, probe))
  return Array.isArray(value) ? [...replaced, [], ...PROBE_TEXTS.map((probe) => [probe])] : replaced
}

function withTexts(value: Json, text: string): Json {
  if (typeof value === 'string') return text
  if (Array.isArray(value)) return value.map((item) => withTexts(item, text))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withTexts(item, text)]))
}
