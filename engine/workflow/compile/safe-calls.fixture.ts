import { type Graph, graphSchema } from '../graph/graph'

type Settings = Record<string, unknown>

/** Made-up addresses for tests that need no chain. */
export const SAFE = `0x${'5a'.repeat(20)}` as const
export const TOKEN = `0x${'70'.repeat(20)}` as const
export const VAULT = `0x${'7a'.repeat(20)}` as const

/** Builds a graph from nodes by id, as `[brick@version, settings]`, and wires written as `from.port > to.port`. */
export function graphOf(nodes: Record<string, [string, Settings?]>, wires: readonly string[]): Graph {
  const portOf = (text = '') => ({ node: text.split('.')[0], port: text.split('.')[1] })
  return graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Safe calls',
    nodes: Object.entries(nodes).map(([id, [ref, config = {}]]) => {
      const [brick, version] = ref.split('@')
      return { id, brick, version: Number(version), config, position: { x: 0, y: 0 } }
    }),
    wires: wires.map((wire) => wire.split(' > ')).map(([from, to]) => ({ from: portOf(from), to: portOf(to) })),
    meta: { summary: '', tags: [], targets: {} },
  })
}

/** The settings of a brick that sends each `{ id, to, amount }` of a list a token with 6 decimals, up to 1,000 a day. */
export const payListSettings = ({ safe = SAFE, token = TOKEN }: { safe?: string; token?: string } = {}): Settings => ({
  safe,
  job: 'payouts',
  forEach: true,
  idField: 'id',
  calls: [{ action: 'transfer', contract: token, decimals: 6, allowance: '1000' }],
})

/** The settings of a brick that approves a vault for its input `amount`, and then deposits it for the Safe. */
export const depositSettings = ({
  safe = SAFE,
  token = TOKEN,
  vault = VAULT,
}: {
  safe?: string
  token?: string
  vault?: string
} = {}): Settings => ({
  safe,
  job: 'deposit',
  calls: [
    { action: 'approve', contract: token, decimals: 6, to: vault, allowance: '1000' },
    {
      action: 'function',
      contract: vault,
      signature: 'deposit(uint256 amount, address receiver)',
      args: { receiver: safe },
      decimalsOf: { amount: 6 },
    },
  ],
})

/** A manual workflow that fetches a JSON array from `url`, and passes it to the Safe calls brick `pay`. */
export const payListGraph = (url: string, settings: Settings = payListSettings()): Graph =>
  graphOf({ start: ['manual@1'], fetch: ['http-fetch@5', { url }], agree: ['identical@1'], pay: ['safe-calls@3', settings] }, [
    'start.run > fetch.run',
    'fetch.body > agree.value',
    'agree.value > pay.items',
  ])

/** A manual workflow in which the Safe calls brick `pay` has these values typed into its inputs. */
export const manualCallsGraph = (settings: Settings, inputs: Record<string, string> = {}): Graph =>
  graphOf({ start: ['manual@1'], pay: ['safe-calls@3', { ...settings, $inputs: inputs }] }, ['start.run > pay.run'])
