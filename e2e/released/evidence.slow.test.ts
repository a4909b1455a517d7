import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, type Evidence, verifyEvidence, verifyOffence } from '@/engine/core'
import { sealEvidence } from '@/engine/protocol/record/evidence'
import { readReleased } from './releases.fixture'

const catalogue = catalogueOf(bricks)
const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })

test.each(files.filter((file) => /evidence[^/]*\.json$/.test(file)))('%s does not fail, unless its payload is changed', async (file) => {
  const evidence = readReleased<Evidence>(import.meta.dirname, file)
  const { checks, notReplayed } = await verifyEvidence(evidence, catalogue)
  expect(checks.filter(({ ok }) => !ok).map(({ detail }) => detail)).toEqual(notReplayed ? [notReplayed.message] : [])
  for (const signed of evidence.reports.slice(0, 1)) {
    signed.payload = `${signed.payload}00`
    const forged = await verifyEvidence(sealEvidence(evidence), catalogue)
    expect([forged.ok, forged.notReplayed, forged.checks.at(-1)?.id]).toEqual([false, undefined, 'attestations'])
  }
})

test.each(files.filter((file) => file.endsWith('offence.json')))('%s still proves that a worker signed twice', async (file) => {
  expect(await verifyOffence(readReleased(import.meta.dirname, file), catalogue)).toMatchObject({ ok: true, upheld: true })
})
