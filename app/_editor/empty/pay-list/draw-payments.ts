import { formatUnits, parseUnits } from 'viem'
import { emptyGraph, type Graph, type GraphNode, TEST_TOKEN, testSafeAddress } from '@/engine/core'
import { downstreamOf, type ListProposal } from '@/engine/workflow/source'
import { payGuideTexts as texts } from './texts'

export type PaidAsset = 'token' | 'coins'

const DECIMALS = { token: TEST_TOKEN.decimals, coins: 18 }

/** The answers that do not affect how the list is read. `tellUrl` is empty if no message is wanted. */
export interface PaymentAnswers {
  allowance: string
  tellUrl: string
}

const withConfigs = (graph: Graph, configOf: (node: GraphNode) => GraphNode['config'] | false): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => ({ ...node, config: configOf(node) || node.config })),
})

/**
 * Returns the template “pay-list” without its sample list, so that the path and every column are asked for. Each workflow gets a test Safe
 * of its own, by the number `safe`, because a shared one would skip the ids that an earlier trial has paid.
 */
export function drawPayments(template: Graph, asset: PaidAsset, safe: number): Graph {
  const paid = asset === 'token' ? { action: 'transfer', contract: TEST_TOKEN.address, decimals: TEST_TOKEN.decimals } : { action: 'pay' }
  const calls = [{ ...paid, to: '{{item}}', amount: '{{item}}', allowance: '1' }] as GraphNode['config'][string]
  const graph = { ...template, name: texts.title, meta: emptyGraph().meta }
  return withConfigs(graph, ({ brick }) =>
    brick === 'safe-calls'
      ? { safe: testSafeAddress(safe), job: texts.job, forEach: true, idField: '', calls }
      : brick === 'json-select' && { as: 'json' },
  )
}

/** Sets the allowance of a confirmed workflow, and gives its messages their destination or removes them. */
export function finishPayments(graph: Graph, { allowance, tellUrl }: PaymentAnswers): Graph {
  const url = tellUrl.trim()
  const filled = withConfigs(graph, ({ brick, config }) => {
    if (brick === 'notify') return { ...config, channel: channelOf(url), url }
    const [call] = Array.isArray(config.calls) ? config.calls : []
    return brick === 'safe-calls' && { ...config, calls: [Object.assign({}, call, { allowance: allowance.trim() })] }
  })
  if (url !== '') return filled
  const dropped = graph.nodes.flatMap(({ id, brick }) => (brick === 'safe-calls' ? downstreamOf(graph, id) : [])).map(({ id }) => id)
  return {
    ...filled,
    nodes: filled.nodes.filter(({ id }) => !dropped.includes(id)),
    wires: filled.wires.filter(({ to }) => !dropped.includes(to.node)),
  }
}

/** Slack and Discord refuse the body of a plain webhook. */
const channelOf = (url: string): string =>
  /^https:\/\/hooks\.slack\.com\//i.test(url)
    ? 'slack'
    : /^https:\/\/(?:ptb\.|canary\.)?discord(?:app)?\.com\//i.test(url)
      ? 'discord'
      : 'webhook'

const amountsOf = (rows: ListProposal['rows'], asset: PaidAsset): bigint[] =>
  rows.flatMap(({ amount, refusal }) => (amount === undefined || refusal ? [] : parseUnits(amount, DECIMALS[asset])))

/** Proposes twice the list’s total, rounded up to one digit, because a late payment can fall into the next period. */
export function proposeAllowance(rows: ListProposal['rows'], asset: PaidAsset): { total: string; allowance: string } {
  const total = amountsOf(rows, asset).reduce((sum, amount) => sum + amount, 0n)
  const step = 10n ** BigInt(String(2n * total).length - 1)
  const allowance = ((2n * total + step - 1n) / step) * step
  return { total: formatUnits(total, DECIMALS[asset]), allowance: total === 0n ? '' : formatUnits(allowance, DECIMALS[asset]) }
}

/** Says what is wrong with the answers. An allowance below a row’s amount would never pay that row. */
export function checkAnswers({ allowance, tellUrl }: PaymentAnswers, rows: ListProposal['rows'], asset: PaidAsset) {
  const decimals = DECIMALS[asset]
  const isNumber = new RegExp(`^\\d{1,18}(?:\\.\\d{1,${decimals}})?$`).test(allowance.trim())
  const limit = isNumber ? parseUnits(allowance.trim(), decimals) : 0n
  const largest = amountsOf(rows, asset).reduce((most, amount) => (amount > most ? amount : most), 0n)
  const url = tellUrl.trim()
  return {
    allowance:
      limit === 0n ? texts.badAllowance(decimals) : limit < largest ? texts.lowAllowance(formatUnits(largest, decimals)) : undefined,
    tellUrl: url === '' || (/^https?:\/\/\S+$/i.test(url) && URL.canParse(url)) ? undefined : texts.badUrl,
  }
}
