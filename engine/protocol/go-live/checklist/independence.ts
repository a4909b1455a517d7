import { groupBy } from '../../agree/group-by'
import type { ChecklistFacts } from './facts'
import { type ChecklistFinding, finding } from './items'

type Facts = Pick<ChecklistFacts, 'sources' | 'chains'>

const BY_HAND = 'run the stress test in the editor, and waive this item if it names no source that decides alone'

const UNTRIED_REMEDIES = {
  'no-run': 'The sources are tried with the responses of a successful run. Wait until this version has finished one, or choose “Run now”.',
  'no-recording': 'The run’s responses were not kept. Wait for a later run, or choose “Run now”.',
  running: 'The sources are being tried. Read the checklist again in a minute. Large responses can take ten minutes.',
  tried: `The run got no usable number from there. Later runs are tried at least once an hour, so repair a source that fails, and wait for one that is closed. If it never gives a number, ${BY_HAND}.`,
  failed: `The trial failed, and will be repeated. If it keeps failing, ${BY_HAND}.`,
}

const MAX_NAMED = 4

function nameSome(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const all = [...new Set(names)]
  const named = all.length > MAX_NAMED ? [...all.slice(0, MAX_NAMED - 1), `${all.length - MAX_NAMED + 1} more`] : all
  return named.length > 1 ? `${named.slice(0, -1).join(', ')} ${conjunction} ${named.at(-1)}` : named.join()
}

/** Names the sources that can move a written value alone. A contract’s own rate is no finding, because no second source exists for it. */
export function checkIndependence(facts: Facts): { verdict: string; findings: ChecklistFinding[]; notes: string[] } {
  const { trial, roles: { contracts = [], quotes = [] } = {} } = facts.sources
  const { deciding, untried, state, code } = trial
  const ofKind = (wanted: string) => deciding.filter((name) => contracts.some(({ provider, kind }) => provider === name && kind === wanted))
  const [pools, rates] = [ofKind('pool'), ofKind('rate')]
  const others = deciding.filter((name) => !pools.includes(name) && !rates.includes(name))
  const withRole = (name: string) => {
    const pairs = quotes.filter(({ providers }) => providers.includes(name)).map(({ pair }) => pair)
    return pairs.length > 0 ? `${name}, which gives ${nameSome(pairs)},` : name
  }
  const findings = [
    others.length > 0 &&
      finding(
        'single',
        `A written value depends on one source: ${others.map(withRole).join(' or ')} can move it alone, so a plausible wrong number goes unnoticed.`,
        'Upgrade outdated bricks, or compare it with sources of other providers, and deploy a new version. Add a vault’s rate to Sources by its address, which limits its growth. For another source that has no equal, add a Jump limit and waive this item.',
        others.length - 1,
      ),
    pools.length > 0 &&
      finding(
        'one-pool',
        `A written value depends on one pool: whoever holds the price of ${pools.map(withRole).join(' or ')} for the length of its average moves that value.`,
        'Add another pool or an exchange, and deploy a new version. If the token trades nowhere else, check what it costs to move the pool, and waive this item.',
        pools.length - 1,
      ),
    untried.length > 0 &&
      finding(
        'untried',
        `It is not known yet whether ${nameSome(untried, 'or')} can move a written value alone${code ? ` (${code})` : ''}.`,
        UNTRIED_REMEDIES[state],
        untried.length - 1,
      ),
  ].filter((one) => one !== false)
  const notes = [
    ...(rates.length > 0
      ? [`The rate of ${nameSome(rates)} can move a written value alone, which is normal for a rate: rises are limited, and falls pass.`]
      : []),
    ...describeChains(facts),
  ]
  const verdict = `No written value depends on a single ${rates.length > 0 ? 'market or API' : 'source'}.`
  return { verdict, findings, notes }
}

function describeChains({ sources: { roles, chainNames = {} }, chains }: Facts): string[] {
  return [...groupBy(roles?.contracts ?? [], ({ chain }) => chain)].flatMap(([id, contracts]) => {
    const chain = chainNames[id] ?? id
    const providers = [...new Set(contracts.map(({ provider }) => provider))]
    const vaults = chains.some((written) => written.id === id) ? contracts.filter(({ isVault }) => isVault) : []
    return [
      providers.length > 1 &&
        `${nameSome(providers)} share each worker’s RPC node for ${chain}, so a node that is down or wrong affects them all.`,
      vaults.length > 0 &&
        `The feed is on ${chain}, like ${nameSome(vaults.map(({ provider }) => provider))}. Morpho, Euler and Comet have adapters that read a vault’s rate there without an oracle.`,
    ].filter((note) => note !== false)
  })
}
