import { sourceState } from '../../../../bricks/kit/http/http-status'
import type { DeploymentActivity } from '../../../adapters/prisma/store'
import type { Problem } from '../../../protocol/health/findings/finding'
import { AVERAGED_CODE, type LostSource } from '../../../protocol/health/sources/lost-sources'
import type { PlannedSource } from '../../../protocol/health/sources/source-plan'
import { heldSecretOf } from '../../../protocol/sealing/held-secret'
import type { BundleStep } from '../../../workflow/bundle/bundle'
import { secretNeeds } from '../../../workflow/bundle/secret-needs'
import { type Catalogue, findBrick } from '../../../workflow/compile/resolve'
import type { HealthDeps } from './check'
import { loadSources } from './load-sources'

type Failure = Pick<LostSource, 'code' | 'runId' | 'reader'> & { source: PlannedSource; message: string | null }

const WAIT = 'Wait for it to return, or replace the source.'
const COMPARE = 'Compare its responses, then repair or replace the source.'

type Text = [codes: string[], headline: string, remedy?: string]

const QUOTE_MISSING: Text = [['quote_price_missing'], 'The currency of % has no price.', 'Repair the brick that converts it.']

/** What error codes say about a source, whose name replaces the percent sign. */
const TEXTS: Text[] = [
  [['source_changed', 'path_missing', 'path_type', 'not_json', 'not_csv'], 'The response of % has changed.'],
  [['stale_value', 'stale_price'], '% has stopped updating.'],
  [['out_of_bounds'], '% gives a value outside the allowed range.'],
  [['source_deviates'], '% is far from the other sources.'],
  [['http_timeout', 'http_unreachable', 'http_truncated'], '% does not respond.', WAIT],
  [['http_server'], '% has a server error.', WAIT],
  [['http_rate_limited', 'http_banned'], 'The rate limit of % is exceeded.', 'Run less often, or get a higher limit.'],
  [['http_not_found', 'http_service_ended'], 'The URL of the source % was not found.', 'Correct the URL, or replace the source.'],
  [['http_unauthorised', 'oauth_refused', 'http_blocked_region', 'http_payment'], '% refuses access.'],
  QUOTE_MISSING,
  [[AVERAGED_CODE], '% contradicts the other sources.', 'Correct it. In the editor, choose “Replace with one Sources brick”.'],
]

/** A contract’s other errors are usually those of its chain’s RPC node. */
const CONTRACT_TEXTS: Text[] = [
  [['source_deviates'], '% is far from the other sources.'],
  [['pool_too_thin'], '% has too little liquidity.', 'Add a deeper pool or an exchange, if the liquidity does not return.'],
  [['pool_empty'], '% is empty.', 'Find out where the token trades now, and replace the source.'],
  [['pool_history_short'], 'The history of % is shorter than its window.', 'Call the pool’s increaseObservationCardinalityNext.'],
  [['rate_missing'], '% has no rate.'],
  [['feed_stale'], '% has stopped updating.'],
  [['contract_unreadable'], '% cannot be read.', 'Check whether the contract is paused or was upgraded.'],
  QUOTE_MISSING,
]

/** Says what happened to a source and how to fix it, as far as its error shows that. */
export async function explainSource(deps: HealthDeps, activity: DeploymentActivity, failure: Failure): Promise<Partial<Problem>> {
  const { source, code, message, runId, reader } = failure
  const { content } = await loadSources(deps, activity.bundleId)
  const { secrets } = source.entry ?? source.step
  const isUnsent = code === 'secret_missing' || code === 'secret_host'
  // This parses the messages of stored runs, and the source’s own error that they quote.
  const suspects = secrets.filter((name) => (isUnsent ? message?.split(/\W/).includes(name) : isKeyRejected(code, message ?? '')))
  // Of a pair such as CLIENT_ID and CLIENT_SECRET, the one that gets rotated usually sorts last.
  const need = secretNeeds(content, deps.catalogue, 'nodes').findLast(({ name }) => suspects.includes(name))
  if (need) {
    const act = (await deps.store.version(activity.id, activity.version))?.version.signedAct.act
    const held = act && 'terms' in act ? heldSecretOf(need, { ...activity, terms: act.terms }) : undefined
    const onNodes = held?.isSealed
      ? 'Operators hold it sealed. Seal the new key.'
      : 'Operators hold this key. Each must replace it on their node.'
    return {
      headline: isUnsent
        ? `The key ${need.name} is not set for ${source.name}.`
        : `${source.name} rejects the key ${suspects.join(' or ')}.`,
      remedy: held ? onNodes : 'Save a valid key in Settings.',
      fix: { kind: 'replace_key', secret: need.name, command: held?.command },
    }
  }
  const hasResponse = (sourceState(code) ?? 'invalid') === 'invalid'
  const fix: Problem['fix'] =
    hasResponse && runId && reader
      ? { kind: 'compare', runId, reader, node: source.step.node, entry: source.entry?.id }
      : withoutSource(source, content.plan.steps, deps.catalogue)
  const [, headline, remedy = fix?.kind === 'compare' ? COMPARE : undefined] =
    (source.entry?.chain ? CONTRACT_TEXTS : TEXTS).find(([codes]) => codes.includes(code)) ?? []
  return {
    fix,
    ...(remedy && { remedy }),
    ...(headline && (source.entry || !source.step.readsChain) && { headline: headline.split('%').join(source.name) }),
  }
}

/** Some APIs reject a key with the status 200 or 400, and a token can be refused for other reasons than its key (RFC 6749, section 5.2). */
function isKeyRejected(code: string, message: string): boolean {
  if (code === 'oauth_refused') return !/invalid_(scope|request|target)|unsupported_grant_type/.test(message)
  if (code === 'http_status' || code === 'http_error_body')
    return /(api|access|invalid)[ _-]?key|keyInvalid/i.test(message) && !/limit|quota/i.test(message)
  return code === 'http_unauthorised'
}

export function describeCounts(counts: LostSource['counts']): string | undefined {
  if (!counts) return undefined
  const { left, total, needed } = counts
  const verbOf = (count: number) => (count === 1 ? 'is' : 'are')
  return `${left} of ${total} sources ${verbOf(left)} left${needed === undefined ? '' : `, and ${needed} ${verbOf(needed)} needed`}.`
}

/** Builds a fix that removes the source from a list in its brick’s settings, unless the brick would then need a lower minimum. */
export function withoutSource({ step, entry, name }: PlannedSource, steps: readonly BundleStep[], catalogue: Catalogue): Problem['fix'] {
  const planned = steps.find(({ id }) => id === step.node)
  const brick = planned && findBrick(catalogue, planned.brick, planned.version)
  if (!planned || !brick || !entry) return undefined
  const [path, list] = Object.entries(planned.config).find(([, value]) => Array.isArray(value) && value.includes(entry.id)) ?? []
  if (path === undefined || !Array.isArray(list)) return undefined
  const settings = { [path]: list.filter((one) => one !== entry.id) }
  const parsed = brick.config.safeParse({ ...planned.config, ...settings })
  if (!parsed.success || brick.check?.({ config: parsed.data, inputs: {} }).some(({ severity }) => severity !== 'warning')) return undefined
  return { kind: 'edit', title: `Leave ${name} out`, node: step.node, settings }
}
