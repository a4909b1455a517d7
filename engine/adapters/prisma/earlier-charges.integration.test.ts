import { type Hex, zeroAddress, zeroHash } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { encodeCreateFeed } from '../../protocol/settle/encode'
import { createGroupCall, createMovableFeedCall, groupAddress } from '../../protocol/settle/second-generation'
import { openDatabaseBefore } from './earlier-database.fixture'
import { createStore } from './store'

const chain = 'eip155:1'
const deployment: Hex = `0x${'d'.repeat(64)}`
const key = { deployment, nodeKey: zeroHash, decimals: 8, description: 'ETH / USD', controller: zeroAddress }

test('an upgrade attributes the earlier creation of feeds and groups, and counts it against no new budget', async () => {
  const { url, client, fill, migrate, drop } = await openDatabaseBefore('20270101000001')
  const group = groupAddress(key).toLowerCase()
  const nonces = [
    ['settlement', 'r/0', '0x', null],
    ['settlement', 'r/1', '0x', null],
    ['feed', '0xfirst', encodeCreateFeed(key), 10],
    ['feed', '0xsingle#2', createMovableFeedCall(key).data, 100],
    ['feed', group, createGroupCall(key).data, 1_000],
    ['feed', '0xgrouped', createMovableFeedCall({ ...key, group: true }).data, 10_000],
    ['feed', '0xunwritten', createMovableFeedCall(key).data, 100_000],
  ]
  await fill(async () => {
    await client.query(`insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
        values ('${deployment}', '0x01', 0, '', 'running', 1, 1, 0, 0);
      insert into account (chain, address, next_nonce, genesis) values ('${chain}', '0x', 7, '0x');
      insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms)
        values ('r', 1, '${deployment}', 1, 'k', '{}', 0, 0, 'settling', 0)`)
  })
  for (const [nonce, receiver] of ['0xsingle', group].entries())
    await client.query(
      `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, gas_used, gas_price_wei,
         valid_until_ms, created_ms, updated_ms) values ('r', $1, $2, '0x', $1, '0x', $3, '0x', '{}', '0x', 'included', 1, '1', 0, 0, 0)`,
      [nonce, chain, receiver],
    )
  for (const [nonce, [purpose, ref, data, feeWei]] of nonces.entries()) {
    await client.query(
      `insert into nonce (chain, address, nonce, purpose, ref, status, "to", data, created_ms) values ($1, '0x', $2, $3, $4, 'mined', '0x', $5, 0)`,
      [chain, nonce, purpose, ref, data],
    )
    await client.query('update nonce set fee_wei = $2 where nonce = $1', [nonce, feeWei])
  }

  await migrate()
  const store = createStore(url)
  onTestFinished(() => store.close().then(drop))
  const counted = () => store.spentOn(0, { chain, deployment, owner: '0x01' })
  expect(await store.spendersOn(0, chain, 9)).toMatchObject([{ deployment, wei: 11_112n }])
  expect(await store.spendingOn(0)).toContainEqual(expect.objectContaining({ deployment: null, wei: 100_000n }))
  expect(await counted()).toEqual({ deployment: 12n, owner: 12n, all: 111_112n })

  // A reorg takes back a write that was charged before the upgrade.
  await store.markNonce({ chain, address: '0x', nonce: 0, status: 'open', txHash: null, blockNumber: null, blockHash: null })
  expect(await counted()).toEqual({ deployment: 11n, owner: 11n, all: 111_111n })
})
