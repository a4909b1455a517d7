import * as z from 'zod'
import type { AccountKey, ActChange } from '../../../interfaces'
import type { DeploymentAccount } from '../../../protocol/polkadot/request'
import { mayOverdraw, STARTING_BALANCE_PHA } from '../../../protocol/schedule/stake'
import { type Database, Prisma, type Transaction } from '../client'
import { deploymentUnchanged } from '../optimistic-check'
import { recordSkippedTimes } from '../recovery/payday-store'
import { createRunIn } from '../stores/run-store'
import { replaceOwner } from './replace-owner'
import { updateChainCursorForStatus, updateChainCursorForVersion } from './update-chain-cursor'

type Outcome = 'applied' | 'replayed' | 'overtaken' | 'short' | 'stale'

const lockedSchema = z.array(z.object({ act_nonce: z.int(), as_seen: z.boolean() })).max(1)

/** Thrown inside the transaction to roll it back, carrying the outcome to return. */
class RollbackError extends Error {
  constructor(readonly outcome: Exclude<Outcome, 'applied'>) {
    super(outcome)
  }
}

/** Implements `DeploymentStore.applyAct`: updates the nonce, balance, deployment, version and cursors in one transaction. */
export async function applyAct(db: Database, change: ActChange): Promise<Outcome> {
  try {
    await db.$transaction((tx) => applyIn(tx, change))
    return 'applied'
  } catch (error) {
    if (error instanceof RollbackError) return error.outcome
    throw error
  }
}

async function applyIn(
  tx: Transaction,
  { signed, message, atMs, balancePha, seen, deployment, inherited = [], missesEvents = false }: ActChange,
) {
  const { act, signature, approvals } = signed
  await tx.owner.createMany({ data: [{ key: act.owner, balancePha: STARTING_BALANCE_PHA, createdMs: atMs }], skipDuplicates: true })
  const needsBalance = balancePha < 0 && !mayOverdraw(act.action, deployment.stakePha)
  // This update locks the owner’s row, so that two concurrent acts cannot spend the same PHA.
  const balanceUpdate = await tx.owner.updateMany({
    where: { key: act.owner, ...(needsBalance && { balancePha: { gte: -balancePha } }) },
    data: { balancePha: { increment: balancePha } },
  })
  const actInsert = await tx.ownerAct.createMany({
    data: [
      {
        ownerKey: act.owner,
        nonce: act.nonce,
        action: act.action,
        act,
        message,
        signature,
        ...(approvals && { approvals }),
        createdMs: atMs,
      },
    ],
    skipDuplicates: true,
  })
  if (actInsert.count === 0) throw new RollbackError('replayed')
  if (balanceUpdate.count === 0) throw new RollbackError('short')
  await saveDeployment(tx, { signed, seen, atMs }, deployment)
  if (seen && seen.owner !== act.owner) await replaceOwner(tx, seen, { owner: act.owner, inherited, atMs })
  // A running deployment that is transferred keeps its place in the chain.
  const change = { ...deployment, atMs, missesEvents, catchUp: 'catchUp' in act || seen?.status === 'running' }
  await (deployment.version ? updateChainCursorForVersion(tx, change) : updateChainCursorForStatus(tx, change))
  if (deployment.recalled) await tx.deployment.update({ where: { id: deployment.id }, data: { recallsDue: { increment: 1 } } })
  if (!seen && deployment.paydaysFromMs !== undefined)
    await tx.payday.create({
      data: { deploymentId: deployment.id, version: 1, fromMs: deployment.paydaysFromMs, untilMs: atMs, cause: 'transfer' },
    })
  for (const { chain, fromMs, stateLostMs } of deployment.lostStateSearches ?? [])
    await tx.callScan.create({ data: { deploymentId: deployment.id, chain, version: 1, timeMs: fromMs, searchedMs: 0, stateLostMs } })
  for (const run of deployment.lostWork ?? []) await createRunIn(tx, run)
  await tx.$queryRaw`select pg_notify('phat_deployments', ${deployment.id})::text`
}

async function saveDeployment(
  tx: Transaction,
  { signed, seen, atMs }: Pick<ActChange, 'signed' | 'seen' | 'atMs'>,
  { id, name, workflowId, status, operatorStop, stakePha, version, seals = [], keyChanges, recalled, nextMs }: ActChange['deployment'],
) {
  const { owner, nonce, instance } = signed.act
  if (version) {
    await tx.bundle.createMany({ data: [{ cid: version.bundleId, text: version.bundleText, createdMs: atMs }], skipDuplicates: true })
  }
  const [existing] = lockedSchema.parse(
    await tx.$queryRaw`select act_nonce, ${seen ? deploymentUnchanged(seen) : Prisma.sql`true`} as as_seen from deployment where id = ${id} for update`,
  )
  // The act with the higher nonce wins, regardless of the order of arrival. Workers reject older acts too.
  if (existing && nonce < existing.act_nonce) throw new RollbackError('overtaken')
  if (existing && !existing.as_seen) throw new RollbackError('stale')
  if (existing) await recordSkippedTimes(tx, id, atMs)
  const common = {
    status,
    operatorStop: operatorStop ?? Prisma.DbNull,
    stakePha,
    actNonce: nonce,
    updatedMs: atMs,
    ...(version ? { version: version.n } : {}),
    ...(keyChanges && { keyChanges }),
    // A release is signed for one version on one installation.
    ...((version || recalled) && { releases: Prisma.DbNull }),
    // The row refers to an act of its owner, so what the id is derived from moves to `origin`.
    ...(seen && seen.owner !== owner && { ownerKey: owner, nonce, origin: { instance: seen.instance ?? instance, nonce: seen.nonce } }),
    ...(recalled ? { origin: { instance: recalled.instance, nonce: recalled.nonce }, transfer: signed } : {}),
  }
  await tx.deployment.upsert({
    where: { id },
    update: { ...common, ...(name === undefined ? {} : { name }), ...(workflowId === undefined ? {} : { workflowId }) },
    create: {
      ...common,
      id,
      ownerKey: owner,
      nonce,
      founders: (signed.act.action === 'deploy' ? signed.act.founders : recalled?.founders) ?? Prisma.DbNull,
      name: name ?? 'Untitled',
      workflowId: workflowId ?? null,
      version: 1,
      createdMs: atMs,
    },
  })
  if (version) {
    const { n, bundleId, revision, drawing } = version
    const signedAct = recalled?.signedAct ?? signed
    await tx.deploymentVersion.create({ data: { deploymentId: id, n, bundleCid: bundleId, signedAct, revision, createdMs: atMs } })
    const text = drawing ? JSON.stringify(drawing) : await findDrawing(tx, id, bundleId)
    if (text !== undefined) await tx.drawing.create({ data: { deploymentId: id, n, text } })
  }
  for (const { hash, ciphertexts } of seals)
    await tx.seal.upsert({
      where: { deploymentId_hash: { deploymentId: id, hash } },
      update: {},
      create: { deploymentId: id, hash, ciphertexts },
    })
  for (const [chain, account] of Object.entries(recalled?.accounts ?? {})) await saveAccount(tx, { chain, deploymentId: id }, account)
  await tx.triggerCursor.upsert({
    where: { deploymentId: id },
    // A trigger’s saved state belongs to one version, so a new version resets it.
    update: { lastMs: atMs, nextMs, ...(version ? { wakeState: Prisma.DbNull, wakeMs: null } : {}) },
    create: { deploymentId: id, lastMs: atMs, nextMs },
  })
}

/** Stores an existing Substrate account with its deployment, before the engine could open a second one. The engine then reads its committee. */
async function saveAccount(tx: Transaction, key: AccountKey, { collection, ...pure }: DeploymentAccount) {
  const data = { status: 'opening', address: pure.address, origin: pure, collection, version: 0, problem: null }
  await tx.substrateAccount.upsert({ where: { chain_deploymentId: key }, update: data, create: { ...key, ...data } })
}

/** A version that comes without a graph keeps the newest one of its bundle, because only that shows a value which the bundle lacks. */
async function findDrawing(tx: Transaction, deploymentId: string, bundleCid: string): Promise<string | undefined> {
  return (await tx.drawing.findFirst({ where: { deploymentId, version: { bundleCid } }, orderBy: { n: 'desc' } }))?.text
}
