import { inputPorts } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { sourcesOf } from '../dry-run/sources-of'
import type { ConsequenceText, NamedFeed, VersionConsequence } from './consequence'
import { withImpliedLimits } from './implied-limits'
import { GUARDS, isGuard, isGuardMoved, joinsSources, judgeEntries, judgeSetting, onlyFilters } from './known-changes'
import { consequenceTexts as texts } from './texts'
import {
  brickOf,
  catalogue,
  changedSettings,
  changesRole,
  describeSetting,
  longestPauseOf,
  matchSteps,
  stepsBefore,
  titleOf,
  type Versions,
} from './version'

/** One difference on the way to an output. It has a result only if its harm is known. */
type Change = Partial<ConsequenceText> & { cause: string; breaksConsumers?: boolean }
type Match = ReturnType<typeof matchSteps>
type Wire = BundleStep['inputs'][string]

/**
 * Lists the consequences for each write, call or message that both versions have, if a setting, wire or brick on the way to it changes. Only
 * changes that are known to be harmless are left out, and those that `listed` already explains. `feedNames` are by the id of the new write.
 */
export function listChangedOutputs(
  { was, now }: Versions,
  listed: readonly VersionConsequence[],
  feedNames: ReadonlyMap<string, NamedFeed>,
): VersionConsequence[] {
  const outputsOf = ({ plan }: BundleContent) => plan.steps.filter(({ kind }) => kind === 'settle' || kind === 'effect')
  const { removed: deleted } = matchSteps(was.plan.steps, now.plan.steps)
  const outputs = matchSteps(outputsOf(was), outputsOf(now))
  const changed = outputs.pairs.flatMap(([old, next]): VersionConsequence[] => {
    const [before, after] = [stepsBefore(was, old.id), stepsBefore(now, next.id)]
    const match = matchSteps(before, after)
    match.pairs.push([old, next])
    const isExplained = listed.some(({ output }) => output === old.id)
    const changes = [
      ...match.removed.flatMap((step) => describeRemoval(step, deleted.includes(step), match)),
      ...match.pairs.flatMap(([from, to]) => [...compareSettings(from, to, next), ...compareWires(from, to, match)]),
    ].filter(({ result, cause }) => !(isExplained && !result) && !listed.some((other) => other.cause?.includes(cause)))
    if (changes.length === 0) return []
    const rank = ({ breaksConsumers, result }: Change) => (breaksConsumers ? 0 : result ? 1 : 2)
    const ranked = [...compareSources(before, after), ...changes].sort((a, b) => rank(a) - rank(b))
    const feed = feedNames.get(next.id)
    const name = nameOf(next)
    const [worst] = ranked
    // A change with another known harm gets an item of its own, so that the worst one does not hide it.
    const isApart = ({ result }: Change) => result !== undefined && result !== worst?.result
    const causeOf = (group: Change[]) => texts.firstOf([...new Set(group.map(({ cause }) => cause))])
    const others = [...new Set(ranked.filter(isApart).flatMap(({ result }) => result ?? []))].map((result): VersionConsequence => {
      const group = ranked.filter((change) => change.result === result)
      return asLoosened({ result, cause: causeOf(group), remedy: group[0]?.remedy })
    })
    const cause = causeOf(ranked.filter((change) => !isApart(change)))
    if (worst?.breaksConsumers)
      return [{ harm: 'consumers', code: 'call_encoding_changed', ...texts.outputs.otherEncoding(name), cause }, ...others]
    if (next.kind === 'settle' && isRescaled(before, after)) {
      const words = feed ? describeFeed('rescaled', feed, cause) : texts.outputs.rescaled(name)
      return [{ harm: 'consumers', code: 'value_rescaled', ...words, cause }, ...others]
    }
    if (worst?.result) return [asLoosened({ result: worst.result, cause, remedy: worst.remedy }), ...others]
    const words = feed ? describeFeed('otherValues', feed, cause) : texts.outputs.otherBehaviour(name)
    return [{ harm: 'data', code: 'output_changed', ...words, cause }]
  })
  return [...changed, ...listRepeatedCalls(outputs)]
}

const asLoosened = (text: ConsequenceText): VersionConsequence => ({
  harm: 'data',
  code: text.result === texts.guards.risks.range ? 'range_loosened' : 'guard_loosened',
  ...text,
})

function describeFeed(harm: 'rescaled' | 'otherValues', feed: NamedFeed, cause: string): Omit<VersionConsequence, 'harm' | 'code'> {
  const words = texts.feed[harm](feed.name)
  return { ...words, summary: { feed, text: (names) => ({ ...words, cause, result: texts.feeds[harm](names) }) } }
}

const isFeed = (output: BundleStep): boolean => brickOf(output)?.settle?.feed !== undefined

/** An added brick that makes the same call as a kept one may pay twice. */
function listRepeatedCalls({ pairs, added }: Match): VersionConsequence[] {
  return added
    .filter((step) => step.kind === 'settle' && !isFeed(step) && pairs.some(([, kept]) => nameOf(kept) === nameOf(step)))
    .map((step) => ({ harm: 'data', code: 'call_repeated', ...texts.outputs.repeated(nameOf(step), titleOf(step)) }))
}

function nameOf(output: BundleStep): string {
  const settle = brickOf(output)?.settle
  return settle && !settle.feed ? texts.outputs.call(settle.interface(output.config)) : titleOf(output)
}

/** A guard that is bypassed counts like one that is deleted. The deletion of a stateful guard is left to the list of lost state. */
function describeRemoval(step: BundleStep, isDeleted: boolean, { added }: Match): Change[] {
  if (isGuardMoved(step, added)) return []
  const risk = GUARDS[step.brick]
  if (risk) return isDeleted && brickOf(step)?.stateful ? [] : [texts.guards.removed(risk, titleOf(step), isDeleted)]
  if (step.kind !== 'agree') return [{ cause: isDeleted ? texts.brickRemoved(titleOf(step)) : texts.brickBypassed(titleOf(step)) }]
  const agreement = added.find(({ kind }) => kind === 'agree')
  // Identical accepts nothing that another method would refuse.
  return agreement?.brick === 'identical' ? [] : [texts.guards.agreement(titleOf(step), agreement && titleOf(agreement))]
}

function compareSettings(was: BundleStep, now: BundleStep, output: BundleStep): Change[] {
  // A feed only gets fresher on a faster schedule, but a payment or a message is repeated more often.
  const isRepeatedMore = now.kind === 'trigger' && !isFeed(output) && longestPauseOf(now) < longestPauseOf(was)
  const changes = changedSettings(was, now).flatMap((key): Change[] => {
    const { isHarmful, risk } = isRepeatedMore ? ({ isHarmful: true, risk: 'rate' } as const) : judgeSetting(was, now, key)
    if (!isHarmful) return []
    const cause = describeSetting(withImpliedLimits(was), withImpliedLimits(now), key)
    if (risk) return [texts.guards.loosened(risk, cause)]
    if (now.kind !== 'settle') return [{ cause }]
    // A write’s content determines the bytes that its own receiver decodes, and not those of the steps after it.
    if (changesRole(was, now, key, 'content')) return [{ cause, breaksConsumers: now === output }]
    return now === output && changesRole(was, now, key, 'selection') ? [{ cause }] : []
  })
  if (changedSettings(was, now).includes('sources'))
    for (const { cause, risk } of judgeEntries(was, now)) changes.push(risk ? texts.guards.loosened(risk, cause) : { cause })
  if (was.change !== undefined && was.change !== now.change) changes.push({ cause: texts.brickChanged(titleOf(now), was.change) })
  return changes
}

/** An input must come from the same port of the same step as before, directly or through added guards. */
function compareWires(was: BundleStep, now: BundleStep, { pairs, removed, added }: Match): Change[] {
  const brick = brickOf(now)
  const addedAt = ({ node }: Wire) => added.find(({ id }) => id === node)

  /** A guard before a step that stops the run lets more through, so it is not skipped. */
  function skipGuards(wire: Wire, isSignal: boolean): Wire[] {
    const step = addedAt(wire)
    if (!step || !onlyFilters(step) || brick?.flow?.stopsRun) return [wire]
    const through = isSignal ? Object.values(step.inputs) : [step.inputs[wire.port] ?? []].flat()
    return through.length > 0 ? through.flatMap((input) => skipGuards(input, isSignal)) : [wire]
  }

  function isHarmless(port: string, from: Wire | undefined, to: Wire | undefined): boolean {
    const pair = pairs.find(([old]) => old.id === from?.node)
    const source = to && (addedAt(to) ?? pairs.find(([, next]) => next.id === to.node)?.[1])
    if (port === 'run' && (!from || (pair?.[0].kind === 'trigger' && from.port === 'run')))
      if (!source || (source.kind === 'trigger' && to?.port === 'run') || (onlyFilters(source) && !brick?.flow?.stopsRun)) return true
    if (!from) return port !== 'run' && joinsSources(now)
    return to !== undefined && skipGuards(to, port === 'run').some((wire) => wire.node === pair?.[1].id && wire.port === from.port)
  }

  return Object.keys({ ...was.inputs, ...now.inputs }).flatMap((port): Change[] => {
    const [from, to] = [was.inputs[port], now.inputs[port]]
    if (isHarmless(port, from, to)) return []
    const inserted = to && skipGuards(to, false).map(addedAt)[0]
    if (inserted && inserted.kind !== 'agree') return [{ cause: texts.brickAdded(titleOf(inserted)) }]
    // The removal is listed already. It explains the new wire if that comes from where the removed step had its input.
    const gone = removed.find(({ id }) => id === from?.node)
    if (gone && (!isGuard(gone) || isHarmless(port, gone.inputs[from?.port ?? port], to) || port === 'run')) return []
    const cause = texts.wireChanges(titleOf(now), (brick && inputPorts(brick, now.config)[port]?.title) ?? port)
    return [port === 'run' || now.kind === 'flow' ? texts.guards.loosened('cases', cause) : { cause }]
  })
}

function compareSources(was: BundleStep[], now: BundleStep[]): Change[] {
  const sourcesIn = (steps: BundleStep[]) => sourcesOf({ plan: { steps } }, catalogue).filter(({ kind }) => kind !== 'node')
  const [before, after] = [sourcesIn(was), sourcesIn(now)]
  if (after.length >= before.length) return []
  const lost = before.filter(({ name }) => !after.some((source) => source.name === name)).map(({ label }) => label)
  return [texts.guards.fewerSources(before.length, after.length, lost)]
}

/** Whether the decimal point of a single source’s value moves by another number of places. */
function isRescaled(was: readonly BundleStep[], now: readonly BundleStep[]): boolean {
  const shiftOf = (steps: readonly BundleStep[]) =>
    steps.reduce((sum, step) => sum + ((step.kind === 'transform' && brickOf(step)?.data?.decimalShift?.(step.config)?.places) || 0), 0)
  return shiftOf(was) !== shiftOf(now) && [was, now].every((steps) => steps.filter(({ kind }) => kind === 'observe').length === 1)
}
