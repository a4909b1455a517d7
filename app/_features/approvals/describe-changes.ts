import { zeroAddress } from 'viem'
import { labelSettings } from '@/app/_editor/deploy/setting-labels'
import { diffSettings } from '@/app/_editor/versions/diff/diff-settings'
import type { Change } from '@/app/_editor/versions/diff/diff-words'
import {
  type Catalogue,
  compareVersions,
  type Difference,
  findBrick,
  type Json,
  type Seal,
  type SignedVersion,
  visible,
} from '@/engine/core'
import { changeTexts as texts } from './change-texts'

/** What a proposed version changes. `critical` concerns who controls the deployment, and `derived` follows from the bricks. */
export type VersionChanges = Record<'critical' | 'terms' | 'bricks' | 'derived', Change[]>

type Placed = Pick<Change, 'sign' | 'text' | 'settings'> & { group: keyof VersionChanges }

const TITLES = new Map<string, string>(Object.entries(texts.groups))
const ROUTINE_TERMS = new Set(['targets', 'chains', 'stakePha', 'validityMs'])

/**
 * Puts every difference between two signed versions into words. It only sorts and labels what `compareVersions` finds, so a field that
 * it does not know is still listed.
 */
export function describeChanges(running: SignedVersion, next: SignedVersion, catalogue: Catalogue): VersionChanges {
  const changes: VersionChanges = { critical: [], terms: [], bricks: [], derived: [] }
  for (const difference of compareVersions(running, next))
    for (const { group, sign, text, settings } of place(difference, running, next, catalogue)) {
      const same = changes[group].find(({ key }) => key === text)
      if (same) same.settings = [...same.settings, ...settings]
      else changes[group].push({ key: text, sign, text: visible(text), bricks: [], settings })
    }
  return changes
}

function place(difference: Difference, running: SignedVersion, next: SignedVersion, catalogue: Catalogue): Placed[] {
  const { path, before, after } = difference
  const [area = '', name, ...rest] = path
  const sign = signOf(before, after)
  const critical = (text: string, settings: Change['settings'] = []): Placed[] => [{ group: 'critical', sign, text, settings }]
  const titled = (group: Placed['group'], key: string, inner: readonly string[]): Placed[] => [
    { group, sign: 'changed', text: TITLES.get(key) ?? key, settings: valuesOf(difference, inner, key) },
  ]
  if (area === 'owner') return critical(texts.owner, valuesOf(difference, []))
  if (area === 'approvalsNeeded')
    return after === undefined ? critical(texts.noApprovers) : critical(texts.threshold, valuesOf(difference, []))
  if (area === 'approvers' && name) return critical(texts.approver(name, sign))
  if (area === 'operators' && name) return critical(texts.operator(name, sign), valuesOf(difference, []))
  if (area === 'committee' && !name && after === undefined)
    return critical(next.act.terms.carriesState ? texts.changeoverWithState : texts.changeover, valuesOf(difference, []))
  if (area === 'name' || area === 'committee') return titled('terms', area, path.slice(1))
  if (area === 'bricks' && name) return [placeInBrick(difference, name, running, next, catalogue)]
  if (area === 'bundle' && name) return titled(name === 'permissions' ? 'terms' : 'derived', name, rest)
  if (area !== 'terms' || !name) return critical(texts.otherTerm(area), valuesOf(difference, path.slice(1)))
  if (name === 'bundleId') return titled('derived', name, rest)
  if (name === 'stateFrom') return critical(texts.stateFrom(after))
  if (name === 'carriesState') return critical(texts.carriesState)
  if (name === 'sealed') return placeSeals(running.act.terms.sealed, next.act.terms.sealed)
  if (name === 'chains' && rest[1] === 'controller' && (before !== undefined || after !== zeroAddress))
    return critical(texts.controller(rest[0] ?? ''), valuesOf(difference, []))
  return ROUTINE_TERMS.has(name) ? titled('terms', name, rest) : critical(texts.otherTerm(name), valuesOf(difference, rest))
}

const signOf = (before: unknown, after: unknown): Change['sign'] =>
  before === undefined ? 'added' : after === undefined ? 'removed' : 'changed'

function placeSeals(before: readonly Seal[] = [], after: readonly Seal[] = []): Placed[] {
  return [...new Set([...before, ...after].map(({ name }) => name))].flatMap((name): Placed[] => {
    const [old, next] = [before, after].map((seals) => seals.find((seal) => seal.name === name))
    const settings = diffSettings(old ?? { name }, next ?? { name })
    const sign = signOf(old, next)
    return settings.length === 0 ? [] : [{ group: 'critical', sign, text: texts.seal(name, sign), settings }]
  })
}

function placeInBrick(difference: Difference, id: string, running: SignedVersion, next: SignedVersion, catalogue: Catalogue): Placed {
  const [old, step] = [running, next].map(({ bundle }) => bundle.content.plan.steps.find((one) => one.id === id))
  const { brick, version, config } = step ?? old ?? { brick: id, version: 0, config: {} }
  const sign = signOf(old, step)
  const text = texts.brick(findBrick(catalogue, brick, version)?.title ?? brick, id, sign)
  const [field, ...inner] = difference.path.slice(2)
  if (field === 'config' && inner.length > 0)
    return { group: 'bricks', sign, text, settings: labelSettings(valuesOf(difference, inner), { brick, version, config }, catalogue) }
  const [port] = inner
  if (field === 'inputs' && port !== undefined) {
    const [before, after] = [old, step].map((one) => one?.inputs[port]).map((from) => from && `${from.node} › ${from.port}`)
    // A wire’s node and port are separate differences. It is listed with the first of them.
    const isListed = inner[1] === 'port' && old?.inputs[port]?.node !== step?.inputs[port]?.node
    return { group: 'bricks', sign, text, settings: isListed ? [] : valuesOf({ before, after }, [texts.wire(port)]) }
  }
  // The title already says what an added or removed brick is, so its other fields are details.
  return {
    group: sign === 'changed' || !step ? 'bricks' : 'derived',
    sign,
    text,
    settings: step ? valuesOf(difference, difference.path.slice(2)) : [],
  }
}

/** Returns the values of a difference, narrowed to the entries of a list that differ. `key` decides the unit of a value without a path. */
function valuesOf({ before, after }: Omit<Difference, 'path'>, path: readonly string[], key?: string): Change['settings'] {
  return diffSettings(shown(before), shown(after), path.length === 0 && key?.endsWith('Ms') ? [key] : path.map(visible))
}

/** Escapes the invisible characters in a value, with which two different texts could look the same. */
const shown = (value: unknown): Json | undefined =>
  value === undefined
    ? undefined
    : JSON.parse(JSON.stringify(value), (_, part: unknown) => (typeof part === 'string' ? part.split('\n').map(visible).join('\n') : part))
