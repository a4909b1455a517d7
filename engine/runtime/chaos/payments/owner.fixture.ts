import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { paydayOfItem } from '../../../protocol/paydays/late-run'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { accountOf } from '../../../workflow/compile/accounts'
import { bundleOf } from '../../testing/installation.fixture'
import { count } from '../model/ledger.fixture'
import { act, deploy, refusedAs, statusOf } from './acts.fixture'
import type { Copy } from './copy.fixture'
import { sendMessage } from './customers.fixture'
import { type Item, listItems } from './items.fixture'
import { type Job, listedOrders } from './ledger.fixture'
import { continueRound } from './pay-rounds.fixture'
import { checkFence } from './rule.fixture'
import { graphOf, WORKFLOWS, type Workflow, type WorkflowName } from './workflows.fixture'
import type { World } from './world.fixture'

/** To `attend` is to end a pause, and to do what each open item says. It retries the newest item, and `attendOldest` the oldest. */
export type OwnerMove = 'none' | 'attend' | 'attendOldest' | 'pause' | 'upgrade' | 'nameOperators'
export type Committee = 'simulated workers' | 'nodes' | 'simulated workers, then nodes'

const FIRST_ID = 700_000_000
const IDS_PER_JOB = 1_000

/** Deploys a workflow, and has the Safe grant its job. */
export async function createJob(world: World, { engine, createRequestContract }: Copy, name: WorkflowName, committee: Committee) {
  const workflow: Workflow = WORKFLOWS[name]
  const parts = { workflow, places: await world.createPlaces(workflow), owner: engine.createOwner(`owner ${world.jobs.length}`) }
  const deployment = await deploy(engine, parts, { revision: 1, hasNodes: committee === 'nodes' })
  const account = accountOf(bundleOf(graphOf(parts.workflow, parts.places, 1)).content, engine.deps().catalogue, 'pay1')
  if (account) await world.safe.grant(account, forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment }))
  const emitter = workflow.answers ? await createRequestContract(deployment) : parts.places.shop
  world.jobs.push({
    ...parts,
    deployment,
    name: `${name} on ${committee}`,
    changesToOperators: committee === 'simulated workers, then nodes',
    emitter,
    paysFromSafe: Boolean(account),
    firstId: FIRST_ID + IDS_PER_JOB * world.jobs.length,
    orders: [],
    presses: new Set(),
    settled: [],
    seenMs: 0,
    reports: new Map(),
    retries: new Map(),
    isSourceDown: false,
    faults: new Set(),
    log: [],
  })
}

/** The owner trusts the list, and retries whatever it offers. The chain is checked only where an item says so. */
async function attend(world: World, copy: Copy, job: Job, move: OwnerMove) {
  const { engine } = copy
  const items = await listItems(world, copy, job)
  const isPaid = async ({ orders }: Item) => (await Promise.all(orders.map((order) => world.timesPaid(job, order)))).includes(1)
  async function dismiss({ run, slot, reason, kind }: Item, situation: string) {
    await engine.api().dismissOpenItems(job.owner.key, job.deployment, { runId: run, slot, ...(kind === 'fence' && { resume: true }) })
    world.note(job, `the owner dismisses: ${reason}`)
    count(world.tally, situation)
  }
  for (const item of items) {
    if (item.kind === 'fence') {
      await checkFence(world, copy, job)
      await dismiss(item, 'fences that the owner lifts')
    }
    if (item.kind === 'repeat' && (await isPaid(item))) await dismiss(item, 'repeated calls that are not sent')
    if (item.kind === 'lost' && job.workflow.work === 'message') {
      for (const order of item.orders) await sendMessage(world, copy, job, order)
      // The new message that replaces a failed one has an id of its own, and so is another order.
      for (const order of item.failed ?? []) order.isWithdrawn ||= !item.orders.includes(order)
      await dismiss(item, 'senders who repeat after a restore')
    }
  }
  // A downtime leaves many paydays open, and paying them all would show nothing more.
  const retriable = items.filter(({ kind, canRetry }) => kind === 'own' && canRetry)
  for (const item of move === 'attendOldest' ? retriable.slice(0, 1) : retriable.slice(-1)) {
    const { run, slot, orders, needsDeclaration } = item
    if (needsDeclaration && (await isPaid(item))) continue
    world.note(job, `the owner retries ${run.slice(0, 8)}: ${item.reason}`)
    const paydayMs = paydayOfItem(item.key)
    const retry = act(engine, job, { action: 'retry', run, slot, ...(needsDeclaration && { unpaid: true }), ...(paydayMs && { paydayMs }) })
    const reply = await retry.catch(refusedAs(job, 'retry_too_early', 'retry_refused', 'run_under_way'))
    if (!reply?.run) continue
    job.retries.set(reply.run, orders)
    count(world.tally, paydayMs ? 'missed paydays that the owner pays' : 'retries')
    if (item !== retriable.at(-1)) count(world.tally, 'retries of older items')
  }
  if (job.workflow.rounds !== 'form') return
  const isRoundOpen = items.some(({ orders }) => listedOrders(job).some((order) => orders.includes(order)))
  if ((isRoundOpen || job.hasUnreadEdit) && (await continueRound(world, copy, job)))
    for (const item of items) if (item.kind === 'lost') await dismiss(item, 'rounds that are continued after a restore')
}

export async function playOwner(world: World, copy: Copy, job: Job, move: OwnerMove) {
  const { engine } = copy
  const { version, isPaused, hasNodes } = await statusOf(engine, job)
  if (job.workflow.isWaivedByPause && (isPaused || move === 'pause'))
    for (const order of job.orders) order.isWithdrawn ||= order.owedMs > job.seenMs
  job.seenMs = world.clock.nowMs()
  const attends = move === 'attend' || move === 'attendOldest'
  if (isPaused ? attends : move === 'pause') {
    await act(engine, job, isPaused ? { action: 'resume', ...(job.workflow.work === 'event' && { catchUp: true }) } : { action: 'pause' })
    world.note(job, isPaused ? 'the owner ends the pause' : 'the owner pauses')
  }
  if (attends) await attend(world, copy, job, move)
  const namesOperators = move === 'nameOperators' && job.changesToOperators && !hasNodes
  if (move !== 'upgrade' && !namesOperators) return
  world.note(job, namesOperators ? 'the owner names operators' : 'the owner upgrades')
  await deploy(engine, job, { revision: version + 1, hasNodes: hasNodes || namesOperators })
  count(world.tally, namesOperators ? 'changes to operators' : 'upgrades')
}
