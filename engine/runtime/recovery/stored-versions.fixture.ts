import type { Hex } from 'viem'
import { afterAll } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import type { MemberTask } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { word } from '../member/fake-deps.fixture'
import { OWNER } from '../member/task.fixture'

/** Opens a database for one test file, whose deployments have real bundles and signed acts, but neither an engine nor a chain. */
export async function openStoredVersions() {
  const database = await createTestDatabase()
  const store = createStore(database.url, { connections: 1 })
  const client = await connect(database.url)
  afterAll(() => Promise.all([client.end(), store.close()]).then(() => database.drop()))
  // This connection skips foreign key checks, so that a test inserts only the rows that it reads.
  await client.query('set session_replication_role = replica')
  let count = 0

  async function addVersion(id: Hex, { signedAct, bundleText }: Pick<MemberTask, 'signedAct' | 'bundleText'>): Promise<void> {
    const bundle = readBundle(bundleText).id
    await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0) on conflict do nothing', [bundle, bundleText])
    await client.query(
      `with newest as (update deployment set version = version + 1 where id = $1 returning version)
        insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) select $1, version, $2, $3, 0 from newest`,
      [id, bundle, signedAct],
    )
  }

  return {
    store,
    client,
    addVersion,
    /** Stores a task’s version and its upgrades as a running deployment with an id of its own, which it returns. */
    async deploy({ signedAct, bundleText }: MemberTask, upgrades: readonly SignedAct[] = []): Promise<Hex> {
      count += 1
      const id = word(`deployment ${count}`)
      await client.query(
        `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
          values ($1, $2, $3, 'Test', 'running', 1, 0, 0, 0)`,
        [id, OWNER, count],
      )
      for (const signed of [signedAct, ...upgrades]) await addVersion(id, { signedAct: signed, bundleText })
      return id
    },
  }
}
