import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import packageJson from '../../../package.json' with { type: 'json' }
import type { OperatorRuns } from '../../adapters/prisma/store'
import type { OpenPool, OperatorRecord, PoolSnapshot, StoredOperator } from '../../interfaces'
import { type Operator, operatorSchema } from '../../protocol/deploy/act'
import { isOlderVersion } from '../../protocol/deploy/node-release'
import type { EnclaveClaim } from '../../protocol/enclave/claim'
import { isOnline, type OperatorUptime, operatorUptime } from '../../protocol/health/operator-uptime'
import type { CaseDeps } from './deps'

const MAX_DEPLOYMENTS = 100
/** An operator’s run statistics cover this many of its newest runs. */
const MAX_COUNTED_RUNS = 200
const MAX_NAMED_DEPLOYMENTS = 10

/** An operator, and whether its node is connected. The optional fields are missing until the node has described itself. */
export interface OperatorView extends OperatorRecord {
  isOnline: boolean
  /** Whether its node’s version is older than the installation’s. */
  isBehind?: boolean
}

/** An operator with its track record, and the live deployments that need it. */
export interface OperatorDetail extends OperatorView {
  uptime: OperatorUptime
  runs: OperatorRuns
  deployments: { id: Hex; name: string }[]
  /** The newest quote that its node has reported. Nothing has verified it. */
  enclave?: EnclaveClaim
}

/** The use cases for the operators whose nodes may connect. */
export interface OperatorCases {
  /** Returns the operators ordered by name, including banned ones. One that has left the pool or was slashed is not among them. */
  listOperators(): Promise<OperatorView[]>
  /** Returns the on-chain pool of bonded operators, or null if the installation has none configured or cannot read it. */
  pool(): Promise<PoolSnapshot | null>
  /** @throws {Fault} `operator_unknown`. */
  readOperator(address: Hex): Promise<OperatorDetail>
  /** Returns the newest quote of each of these operators that has reported one, unverified. */
  newestEnclaveClaims(addresses: readonly Hex[]): Promise<Record<Hex, EnclaveClaim>>
  /** Lets an operator’s node connect, or renames the operator. @throws {Fault} `bad_request`, `name_taken`. */
  addOperator(operator: Operator): Promise<OperatorView>
  /** Cuts a node off at once, even if deployments need it, or lifts that ban. @throws {Fault} `operator_unknown`. */
  setOperatorBan(address: Hex, isBanned: boolean): Promise<OperatorView>
  /** Removes an operator, and returns it. @throws {Fault} `operator_unknown`, `operator_in_use`. */
  removeOperator(address: Hex): Promise<OperatorView>
}

type OperatorDeps = Pick<CaseDeps, 'store' | 'clock'>
type ManagedOperators = Omit<OperatorCases, 'listOperators' | 'pool'> & { allOperators(): Promise<OperatorView[]> }

/** Creates the use cases for operators. */
export function operatorCases(deps: OperatorDeps, pool: OpenPool): OperatorCases {
  const { allOperators, ...cases } = manageOperators(deps)
  return {
    ...cases,
    pool: pool.read,
    async listOperators() {
      const operators = await allOperators()
      const snapshot = operators.some(({ source }) => source === 'pool') ? await pool.read() : null
      return operators.filter(({ source, address }) => source === 'added' || snapshot?.members.has(address))
    },
  }
}

/** Creates the use cases that need only the database. `allOperators` includes former members of the pool. */
export function manageOperators({ store, clock }: OperatorDeps): ManagedOperators {
  const viewOf = ({ firstSeenMs: _, ...operator }: StoredOperator): OperatorView => ({
    ...operator,
    isOnline: isOnline(operator, clock.nowMs()),
    ...(operator.about && { isBehind: isOlderVersion(operator.about.program, packageJson.version) }),
  })
  async function find(address: Hex): Promise<StoredOperator> {
    const operator = await store.operator(address)
    if (operator) return operator
    throw new Fault('operator_unknown', `This installation has no operator ${address}.`, {
      remedy: 'Check the address in the list of operators.',
    })
  }
  return {
    allOperators: async () => (await store.operators()).map(viewOf),
    async readOperator(address) {
      const operator = await find(address)
      const [days, deployments] = await Promise.all([store.operatorUptime(address), store.operatorDeployments(address, MAX_DEPLOYMENTS)])
      const ids = deployments.map(({ id }) => id)
      const { [address]: enclave } = await store.newestEnclaveClaims([address])
      return {
        ...viewOf(operator),
        ...(enclave && { enclave }),
        uptime: operatorUptime(operator, days, clock.nowMs()),
        runs: await store.operatorRuns(address, ids, MAX_COUNTED_RUNS),
        deployments: deployments.filter(({ isLive }) => isLive).map(({ id, name }) => ({ id, name })),
      }
    },
    newestEnclaveClaims: (addresses) => store.newestEnclaveClaims(addresses),
    async addOperator(input) {
      const { name, address } = parseOperator(input)
      const sameNameOperator = (await store.operators()).find(
        (one) => one.address !== address && one.name.toLowerCase() === name.toLowerCase(),
      )
      if (sameNameOperator)
        throw new Fault('name_taken', `The operator ${sameNameOperator.address} is already called “${sameNameOperator.name}”.`, {
          remedy: 'Choose another name, so that owners can tell the two apart.',
        })
      await store.saveOperator({ name, address, source: 'added' }, clock.nowMs())
      return viewOf(await find(address))
    },
    async setOperatorBan(address, isBanned) {
      await store.setOperatorBan(address, isBanned ? clock.nowMs() : null)
      return viewOf(await find(address))
    },
    async removeOperator(address) {
      const operator = await find(address)
      if (operator.bannedMs)
        throw new Fault(
          'operator_in_use',
          `${operator.name} is banned. Removing it would end the ban, and let it return through the pool.`,
          {
            remedy: 'Leave it in the list, or lift the ban first.',
          },
        )
      const live = (await store.operatorDeployments(address, MAX_DEPLOYMENTS)).filter(({ isLive }) => isLive)
      if (live.length > 0) throw operatorInUse(operator.name, live)
      await store.deleteOperator(address)
      return viewOf(operator)
    },
  }
}

function parseOperator({ name, address }: Operator): Operator {
  const parsed = operatorSchema.safeParse({ name, address: address.toLowerCase() })
  if (parsed.success && BigInt(parsed.data.address) !== 0n) return parsed.data
  const [issue] = parsed.error?.issues ?? []
  throw new Fault('bad_request', `The operator’s ${issue?.path.join('.') ?? 'address'} is not valid.`, {
    remedy: issue?.message ?? 'Use the address that “phat node init” printed.',
  })
}

function operatorInUse(operator: string, live: readonly { id: Hex; name: string }[]): Fault {
  const names = live.slice(0, MAX_NAMED_DEPLOYMENTS).map(({ id, name }) => `“${name}” (${id.slice(0, 10)})`)
  const list = new Intl.ListFormat('en-GB').format(live.length > names.length ? [...names, 'others'] : names)
  return new Fault('operator_in_use', `${operator} is still needed by ${list}.`, {
    remedy: 'Have the owners replace this operator and wait for the handover, or close those deployments.',
  })
}
