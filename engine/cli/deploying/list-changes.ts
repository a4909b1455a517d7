import { zeroAddress, zeroHash } from 'viem'
import * as z from 'zod'
import { canonicalJson, truncate } from '../../../bricks/kit'
import { traitsOf } from '../../../bricks/kit/chains/chain-id'
import { formatAccount } from '../../../bricks/kit/chains/ss58'
import { withImpliedLimits } from '../../analysis/consequences/implied-limits'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { enclaveEntries } from '../../protocol/deploy/enclave-terms'
import { generationOf } from '../../protocol/deploy/terms'
import type { Bundle } from '../../workflow/bundle/bundle'
import { oneLine } from '../terminal/safe-console'
import { describeApprovers } from './approver-terms'

/** What an owner signs for one version of a deployment. */
export interface Version {
  name: string
  bundle: Bundle
  terms: DeploymentTerms
}

/** One difference between two versions. `before` is null for something added, and `after` for something removed. */
export interface Change {
  kind: 'name' | 'bundle' | 'brick' | 'setting' | 'wire' | 'host' | 'chain' | 'secret' | 'permission' | 'target' | 'term'
  subject: string
  before: string | null
  after: string | null
}

type VersionEntry = [kind: Change['kind'], subject: string, value: string]

const ORDER: readonly Change['kind'][] = [
  'name',
  'bundle',
  'brick',
  'setting',
  'wire',
  'host',
  'chain',
  'secret',
  'permission',
  'target',
  'term',
]
const MAX_VALUE_LENGTH = 100

/** The differences between two versions; empty exactly if `next` needs no upgrade. Without `running`, everything is added. */
export function listChanges(running: Version | undefined, next: Version): Change[] {
  const changes = new Map<string, Change>()
  for (const [side, version] of [
    ['before', running],
    ['after', next],
  ] as const)
    for (const [kind, subject, value] of version ? entriesOf(version) : []) {
      const key = `${kind} ${subject}`
      changes.set(key, { kind, subject, before: null, after: null, ...changes.get(key), [side]: value })
    }
  // A limit that becomes unset is not removed, as in the upgrade of a brick whose default has changed.
  for (const step of next.bundle.content.plan.steps)
    for (const [key, value] of Object.entries(withImpliedLimits(step).config)) {
      const change = changes.get(`setting ${step.id}.${key}`)
      if (change?.after === null && !(key in step.config)) change.after = `${canonicalJson(value)} (default)`
    }
  // The settings and wires of a removed brick go with it. Those of a first version would only repeat the file.
  const kept = new Set(running ? next.bundle.content.plan.steps.map(({ id }) => id) : [])
  return [...changes.values()]
    .filter(({ before, after }) => before !== after)
    .filter(({ kind, subject }) => (kind !== 'setting' && kind !== 'wire') || kept.has(subject.slice(0, subject.indexOf('.'))))
    .sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind))
}

function entriesOf({ name, bundle, terms }: Version): VersionEntry[] {
  const { hosts, chainsRead, secrets = [], calls = [], gatewayTrust } = bundle.content.permissions
  const each = (kind: Change['kind'], subjects: readonly string[]) => subjects.map((subject): VersionEntry => [kind, subject, ''])
  return [
    ['name', '', name],
    ['bundle', '', bundle.id],
    ...bundle.content.plan.steps.flatMap(({ id, brick, version, config, inputs }): VersionEntry[] => [
      ['brick', id, `${brick}@${version}`],
      ...Object.entries(config).flatMap(([key, value]) => settingEntries(`${id}.${key}`, value)),
      ...Object.entries(inputs).map(([port, from]): VersionEntry => ['wire', `${id}.${port}`, `from ${from.node}.${from.port}`]),
    ]),
    ...each('host', hosts),
    ...each('chain', chainsRead),
    ...each('secret', secrets),
    ...each('permission', [...calls.map((call) => `call ${call}`), ...(gatewayTrust ? ['trust the gateway'] : [])]),
    ...Object.entries(terms.targets).flatMap(([node, targets]) =>
      each(
        'target',
        targets.map(({ chain, contract, feed }) => `${node} → ${chain} ${feed ? 'feed:' : ''}${contract.toLowerCase()}`),
      ),
    ),
    ...Object.entries(termsOf(terms)).map(([subject, value]): VersionEntry => ['term', subject, value]),
  ]
}

const recordSchema = z.record(z.string(), z.unknown())
const sourceListSchema = z.array(z.looseObject({ name: z.string(), request: recordSchema })).min(1)

/** A list of sources gets an entry for each of its settings, because one shortened line would show only its first change. */
function settingEntries(subject: string, value: unknown, isInSource = false): VersionEntry[] {
  const sources = sourceListSchema.safeParse(value).data
  if (sources) return sources.flatMap(({ name, ...source }) => settingEntries(`${subject}[${JSON.stringify(name)}]`, source, true))
  const fields = isInSource && recordSchema.safeParse(value).data
  if (!fields) return [['setting', subject, canonicalJson(value)]]
  return Object.entries(fields).flatMap(([key, field]) => settingEntries(`${subject}.${key}`, field, true))
}

/** Returns the `subject` of the change that shows a seal’s hash. */
export const sealSubject = ({ name }: { name: string }): string => `seal of ${name}`

/** `stateFrom` and `carriesState` are left out: they apply once, so a version that had them equals one without. */
function termsOf(terms: DeploymentTerms): Record<string, string> {
  const { committee } = terms
  const chains = Object.entries(terms.chains ?? {}).flatMap(([chain, { controller, keepsAll, group, deliveryMultiplier }]) => [
    [`controller on ${chain}`, controller === zeroAddress ? 'none' : formatAccount(chain, controller)],
    ...(traitsOf(chain).hasFeedHistory ? [[`history on ${chain}`, keepsAll ? 'full' : 'last16']] : []),
    ...(group ? [[`feed group on ${chain}`, 'on']] : []),
    ...(deliveryMultiplier ? [[`gas multiplier on ${chain}`, String(deliveryMultiplier)]] : []),
  ])
  return {
    contracts: `generation ${generationOf(terms)}`,
    ...('operators' in committee
      ? Object.fromEntries(committee.operators.map(({ name, address }) => [`operator ${address}`, name]))
      : {
          committee: `${committee.n} simulated workers`,
          confidence: String(committee.minConfidence),
          regions: committee.regions?.toSorted().join(', ') || 'any',
        }),
    ...describeApprovers(terms.approvers),
    ...enclaveEntries(terms),
    ...Object.fromEntries((terms.sealed ?? []).map((seal) => [sealSubject(seal), seal.hash === zeroHash ? 'a new seal' : seal.hash])),
    stake: `${terms.stakePha} test PHA`,
    validity: `${terms.validityMs / 60_000} min`,
    ...Object.fromEntries(chains),
  }
}

/** A change as one line: `+` added, `-` removed, `~` changed. Long values are shown from where they differ. */
export function formatChange({ kind, subject, before, after }: Change): string {
  const values = [before, after].filter((value) => value !== null)
  let start = 0
  if (before !== null && after !== null && values.some(({ length }) => length > MAX_VALUE_LENGTH))
    while (start < before.length && before[start] === after[start]) start++
  const shown = values.map((value) => truncate(start > 20 ? `…${value.slice(start - 20)}` : value, MAX_VALUE_LENGTH)).join(' → ')
  const sign = before === null ? '+' : after === null ? '-' : '~'
  return oneLine(`${sign} ${kind.padEnd(10)} ${[subject, shown].filter(Boolean).join(': ')}`)
}
