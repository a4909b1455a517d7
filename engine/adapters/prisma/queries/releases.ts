import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { NewRun } from '../../../interfaces'
import { releasesInForce } from '../../../protocol/attest/releases'
import { RELEASE_LIMITS, type SignedRelease, signedReleasesSchema } from '../../../protocol/deploy/act'
import { toStorableJson } from '../../../protocol/observe/storable'
import { type Database, Prisma, type Transaction } from '../client'
import { type LimitReached, type ManualRunOutcome, manualOutcomeSchema, type StartLimits } from './start-runs'

interface NewRelease {
  signed: SignedRelease
  message: string
  /** The deployment’s version that the release was checked against. */
  version: number
  atMs: number
  start?: { run: NewRun; limits: StartLimits | undefined }
}

/** Stores owners’ releases of held values. */
export interface Releases {
  /** Returns the releases of deployments’ newest versions by id. Some may have ended. */
  releases(ids: readonly Hex[]): Promise<Map<string, SignedRelease[]>>
  /** Stores a release, its nonce and its run in one transaction. @throws {Fault} `act_unfit` if too many are in force. */
  saveRelease(release: NewRelease): Promise<ManualRunOutcome | LimitReached>
}

async function startRun(tx: Transaction, start: NewRelease['start']) {
  const [row] = await tx.$queryRaw<
    { outcome: string }[]
  >`select outcomes[1] as outcome from start_runs(${toStorableJson([start])}::jsonb, null)`
  return manualOutcomeSchema.parse(row?.outcome)
}

/** Implements `Releases`. */
export const createReleases = (db: Database): Releases => ({
  async releases(ids) {
    if (ids.length === 0) return new Map()
    const where = { id: { in: [...ids] }, releases: { not: Prisma.DbNull } }
    const rows = await db.deployment.findMany({ where, select: { id: true, releases: true } })
    return new Map(rows.map(({ id, releases }) => [id, signedReleasesSchema.parse(releases)]))
  },
  saveRelease: ({ signed, message, version, atMs, start }) =>
    db.$transaction(async (tx) => {
      const { deployment: id, owner: ownerKey, nonce, action, termsNonce } = signed.act
      // Every act takes its nonce before it locks the deployment. The other order could deadlock.
      const data = [{ ...signed, ownerKey, nonce, action, message, createdMs: atMs }]
      if ((await tx.ownerAct.createMany({ data, skipDuplicates: true })).count === 0) return 'replayed'
      await tx.$executeRaw`select from deployment where id = ${id} for update`
      const row = await tx.deployment.findUniqueOrThrow({ where: { id }, select: { version: true, actNonce: true, releases: true } })
      const isStale = row.version !== version || row.actNonce > nonce
      const outcome = isStale ? 'stale' : start ? await startRun(tx, start) : 'created'
      if (outcome !== 'created') {
        await tx.ownerAct.delete({ where: { ownerKey_nonce: { ownerKey, nonce } } })
        return outcome
      }
      const releases = releasesInForce([...signedReleasesSchema.parse(row.releases ?? []), signed], termsNonce, atMs)
      if (releases.length > RELEASE_LIMITS.inForce)
        throw new Fault('act_unfit', `The deployment has ${RELEASE_LIMITS.inForce} releases in force, which is the limit.`, {
          remedy: 'Name the pairs of several of them in one new release, or wait until one ends.',
        })
      await tx.deployment.update({ where: { id }, data: { releases } })
      return outcome
    }),
})
