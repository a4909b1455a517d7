import { rmSync } from 'node:fs'
import { generatePrivateKey } from 'viem/accounts'
import { expect, test } from 'vitest'
import { openActivity } from './activity'
import { initFolder } from './folder'
import { scratchDir } from './folder.fixture'
import { findJournalRisk, requireCompleteJournal } from './incomplete-journal'
import { allowAnyOwner, readPolicy } from './policy'
import { parsePool, recordBond, recordBondCheck } from './pool/find-pool'
import { readStatus } from './status'

const POOL = parsePool(`eip155:1:0x${'ab'.repeat(20)}`)
const OTHER_POOL = parsePool(`eip155:1:0x${'cd'.repeat(20)}`)
const code = 'node_journal_incomplete'

test('a new key may join a pool, but not an existing key before its first start, nor one whose journal was deleted', async () => {
  const created = initFolder(scratchDir())
  await requireCompleteJournal(created, '', false)
  rmSync(created.paths.unusedKey)
  await expect(requireCompleteJournal(created, '', true)).rejects.toMatchObject({ code, remedy: expect.stringContaining('leave-pool') })
  const imported = initFolder(scratchDir(), generatePrivateKey())
  await expect(requireCompleteJournal(imported, '', false)).rejects.toMatchObject({ code, remedy: expect.stringContaining('new key') })
})

test('an incomplete journal is a risk until the bond is withdrawn from the pool that holds it', () => {
  const folder = initFolder(scratchDir())
  const risk = (sinceMs: number) => findJournalRisk(folder, sinceMs, readPolicy(folder.paths.policy))?.code
  recordBondCheck(folder, 1)
  expect(risk(1)).toBeUndefined()
  recordBond(folder, POOL, 'active')
  expect([risk(0), risk(1)]).toEqual([undefined, code])
  recordBond(folder, POOL, 'leaving')
  recordBond(folder, OTHER_POOL, 'none')
  expect(risk(1)).toBe(code)
  recordBond(folder, POOL, 'none')
  expect(risk(1)).toBeUndefined()
})

test('an incomplete journal is a risk while the policy admits any owner, and the status says so', () => {
  const folder = initFolder(scratchDir())
  allowAnyOwner(folder.paths.policy)
  expect(readStatus(folder, 0).problems).toEqual([])
  const activity = openActivity(folder.paths.activity)
  activity.update(() => ({ journalSinceMs: 1 }))
  activity.flush()
  expect(readStatus(folder, 0).problems).toMatchObject([{ code }])
})
