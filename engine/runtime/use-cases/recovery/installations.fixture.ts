import pg from 'pg'
import type { Hex } from 'viem'
import { readyOperators } from '../../../adapters/nodes/ready-operators.fixture'
import { createStore } from '../../../adapters/prisma/store'
import { createTestDatabase } from '../../../adapters/prisma/test-database'
import { secretsOf } from '../../../adapters/vault/secret-keys'
import type { Nodes } from '../../../interfaces'
import type { OwnerAct, SignedTransfer } from '../../../protocol/deploy/act'
import { recoveryRequestMessage } from '../../../protocol/deploy/recovery-request'
import type { TestCoordinator } from '../../member/coordinator.fixture'
import { simulatedCrashFault } from '../../member/observe'
import { OWN_RUNTIME } from '../../own-runtime'
import { connectedNodes, sendCopies } from '../../recovery/copy-loop'
import type { TestOwner } from '../../testing/installation.fixture'
import type { TestOperator } from '../../testing/second-generation.fixture'
import { openTestEngine } from '../../testing/test-engine.fixture'
import { createDeploymentCache } from '../deployment-cache'
import { createRunRateLimiter } from '../limits/run-rate-limit'
import { propose } from '../proposals/propose'
import { createRecoveryCases } from './create-recovery-cases'
import type { RecoverableDeployment, RecoveryList } from './recovery-cases'

/** The rows of every table, as JSON. */
export interface TestBackup {
  instance: string
  atMs: number
  tables: [string, string][]
}

/** One of several installations that share a chain, an owner and the operators’ nodes. */
export interface TestHome extends TestCoordinator {
  instance: string
  /** The nodes that reach this installation, by address. */
  connected: Map<Hex, Nodes>
  list(): Promise<RecoveryList>
  signTransfer(offer: RecoverableDeployment): SignedTransfer
  transfer(signed: SignedTransfer): Promise<{ deployment: Hex; version: number }>
  /** Proposes a transfer, and returns the proposal’s id. */
  proposeTransfer(signed: SignedTransfer): Promise<string>
  /** Lists one deployment and transfers it here. */
  recover(id: Hex): Promise<{ deployment: Hex; version: number }>
  /** Records that an operator’s node has connected, as its first poll does. */
  reconnect(operator: TestOperator): Promise<void>
  /** Sends the connected nodes their due copies, as the engine’s loop does. */
  sendCopies(): Promise<void>
  backUp(): Promise<TestBackup>
}

let opened = 0
let polls = 1

/** Opens an installation with a database of its own, which is empty or restored. It has the chain and the nodes’ journal of `base`. */
export async function openHome(
  base: TestCoordinator,
  operators: readonly TestOperator[],
  owner: TestOwner,
  backup?: TestBackup,
): Promise<TestHome> {
  const { clock } = base
  const instance = backup?.instance ?? `phat-home-${++opened}`
  const database = await createTestDatabase()
  const client = new pg.Client(database.url)
  await client.connect()
  await client.query('set session_replication_role = replica')
  for (const [table, rows] of backup?.tables ?? []) {
    await client.query(`delete from "${table}"`)
    await client.query(`insert into "${table}" overriding system value select * from json_populate_recordset(null::"${table}", $1)`, [rows])
  }
  const store = createStore(database.url, { connections: 4 })
  const record = await store.saveInstance({ id: instance, rosterSeed: '0x00', rosterSize: 1 }, clock.nowMs())
  for (const operator of backup ? [] : operators)
    await store.saveOperator({ name: operator.name, address: operator.address, source: 'added' }, clock.nowMs())
  const engine = openTestEngine({ ...base.installation.settings, databaseUrl: database.url }, { clock, connections: 2 })
  const { deploy } = engine
  engine.deploy = (request) => readyOperators(store, request).then(() => deploy(request))

  const connected = new Map(operators.map((operator) => [operator.address, base.startNode(operator, { instance })]))
  const forward =
    (method: keyof Nodes) =>
    async (task: { worker: { address: Hex } }, ...rest: unknown[]) => {
      const node = connected.get(task.worker.address)
      if (!node) throw simulatedCrashFault()
      // The copies stand for the transport, so that neither side can rely on an object’s identity.
      return structuredClone(await Reflect.apply(node[method], node, structuredClone([task, ...rest])))
    }
  const nodes = Object.fromEntries(
    Object.keys(base.deps.nodes).map((method) => [method, forward(method as keyof Nodes)]),
  ) as unknown as Nodes
  const deps = {
    ...base.deps,
    store,
    nodes,
    sent: new Map(),
    gaps: backup && [{ fromMs: backup.atMs, toMs: clock.nowMs(), terms: {}, isOpen: false }],
  }
  const known = createDeploymentCache({ ...deps, openSecrets: async () => [] })
  const chainReads = { request: () => Promise.reject(new Error('A recovery retries no event.')) }
  const caseDeps = { ...deps, known, chainReads, runs: createRunRateLimiter(undefined), instance: async () => record }
  const cases = createRecoveryCases(caseDeps)

  const here = () => ({ instance, owner: owner.key, expiryMs: clock.nowMs() + 600_000 })
  const signHere = ({ act }: { act: OwnerAct }) => owner.sign({ ...act, ...here() })
  const request = () => {
    const unsigned = { ...here(), address: owner.key }
    return { request: unsigned, signature: owner.signText(recoveryRequestMessage(unsigned)) }
  }
  const ownerHere: TestOwner = {
    ...owner,
    deploy: (...args) => signHere(owner.deploy(...args)),
    upgrade: (...args) => signHere(owner.upgrade(...args)),
    act: (...args) => signHere(owner.act(...args)),
  }
  const home: TestHome = {
    ...base,
    instance,
    deps,
    connected,
    installation: { ...base.installation, engine, owner: ownerHere },
    list: () => cases.findRecoverable(request()),
    signTransfer({ id, name, move, termsAct, status }) {
      const text = { version: 2 as const, name, address: owner.key }
      const act = { action: 'transfer' as const, ...here(), nonce: owner.nextNonce(), text, deployment: id, move, termsAct, status }
      return { act, signature: owner.sign(act).signature }
    },
    transfer: (signed) => cases.acceptTransfer({ request: request(), signed }),
    proposeTransfer: (signed) =>
      propose(
        {
          ...caseDeps,
          ...cases,
          listOperators: engine.listOperators,
          isHostAllowed: () => true,
          vault: secretsOf(engine.settings.phatDir),
        },
        { signed, recovery: request(), proposer: null },
      ),
    async recover(id) {
      const offer = (await home.list()).deployments.find((one) => one.id === id)
      if (!offer) throw new Error(`The deployment ${id} is not offered.`)
      return home.transfer(home.signTransfer(offer))
    },
    async reconnect({ address }) {
      const about = { program: OWN_RUNTIME.program, bricks: {}, chains: [], secrets: [], owners: [] }
      await store.recordPoll({ address, about, signedMs: ++polls, atMs: clock.nowMs(), maxGapMs: 0, isFirst: true })
    },
    async sendCopies() {
      for (const node of await connectedNodes(deps)) await sendCopies(deps, node, await store.dueCopies([node.address], clock.nowMs(), 100))
    },
    async backUp() {
      const tables: TestBackup['tables'] = []
      for (const { name } of (await client.query(`select tablename as name from pg_tables where schemaname = 'public'`)).rows) {
        const [{ text }] = (await client.query(`select json_agg(t)::text as text from "${name}" t`)).rows
        if (text) tables.push([name, text])
      }
      return { instance, tables, atMs: clock.nowMs() }
    },
    async close() {
      await Promise.all([engine.close(), known.close(), client.end()])
      await store.close()
      await database.drop()
    },
  }
  return home
}
