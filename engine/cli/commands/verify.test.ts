import { constants } from 'node:buffer'
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import { makeEvidence } from '../../analysis/dry-run/evidence.fixture'
import { wrongWorkFile } from '../../protocol/offences/offence-file'
import { sealEvidence } from '../../protocol/record/evidence'
import { operatorsIn } from '../../protocol/record/evidence-members'
import { detailsCleared } from '../../runtime/use-cases/retention-settings'
import { call, pickedGraph } from '../../workflow/compile/unverified.fixture'
import { EXIT } from '../command'
import { MAX_FILE_BYTES } from '../read-graph'
import { command as offences } from './offences'
import { command } from './verify'

test('a download that holds the server’s refusal is told from evidence, with its reason', async () => {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(dir, 'run-7.evidence.json')
  const { code, message, remedy } = detailsCleared({ clearedMs: Date.UTC(2026, 11, 24) })
  writeFileSync(
    file,
    JSON.stringify({ type: `/docs/errors#${code}`, title: message, status: 410, detail: message, code, remedy, retry: false }),
  )
  const said = vi.spyOn(console, 'log').mockReturnValue()
  try {
    expect(await command.run([file])).toBe(EXIT.different)
    expect(said.mock.calls.join()).toContain('The details of this run were pruned on 2026-12-24')
  } finally {
    said.mockRestore()
    rmSync(dir, { recursive: true })
  }
})

test('the proof of an offence is checked from its file, and one against an honest worker is refused', async () => {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(dir, 'offence.json')
  const evidence = await makeEvidence({}, { body: { values: { agree: { value: '1' } } } })
  const said = vi.spyOn(console, 'log').mockReturnValue()
  const check = async (index: number) => {
    said.mockClear()
    const worker = evidence.committee.members[index]?.address ?? '0x'
    const strike = { kind: 'disproved', level: 3, run: evidence.run.id, worker, node: 'agree' } as const
    writeFileSync(file, JSON.stringify(wrongWorkFile(strike, evidence)))
    return { code: await command.run([file]), said: said.mock.calls.join('\n') }
  }
  try {
    expect(await check(0)).toEqual({ code: EXIT.ok, said: expect.stringMatching(/does not follow from what it recorded.*\n.*Upheld/) })
    expect(await check(1)).toEqual({ code: EXIT.different, said: expect.stringMatching(/DIFF {2}The worker did what it is accused of/) })
  } finally {
    said.mockRestore()
    rmSync(dir, { recursive: true })
  }
})

test('evidence of named operators lists who signed and who is missing, and says what it does not prove', async () => {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(dir, 'evidence.json')
  const operators = ['Ada', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus']
  const terms = { chains: { 'eip155:31337': { controller: zeroAddress } } }
  const made = await makeEvidence({ crash: 1 }, undefined, { operators, terms })
  const heard = made.observations.map(({ observation }) => observation.body.worker)
  const evidence = sealEvidence({ ...made, attestations: made.attestations.filter(({ worker }) => heard.includes(worker)) })
  writeFileSync(file, JSON.stringify(evidence))
  const said = vi.spyOn(console, 'log').mockReturnValue()
  try {
    expect(await command.run([file])).toBe(EXIT.ok)
    const text = said.mock.calls.join('\n')
    for (const { name, address } of operatorsIn(evidence) ?? [])
      expect(text).toContain(`Operator ${name} (${address}) ${heard.includes(address) ? 'signed' : 'is missing'}.`)
    expect(text).toContain('note  The file does not prove that these operators are the deployment’s current signer set')

    said.mockClear()
    await command.run([file, '--json'])
    expect(JSON.parse(said.mock.calls.join()).signers.operators).toHaveLength(7)

    said.mockClear()
    await offences.run([file])
    expect(said.mock.calls.join('\n')).toMatch(/^L2 {2}[A-Z][a-z]+ \(0x\w{40}\) was late.*\nOperators have no simulated stake/)
  } finally {
    said.mockRestore()
    rmSync(dir, { recursive: true })
  }
})

test('a file that is longer than any exported evidence is refused unread', async () => {
  expect(MAX_FILE_BYTES).toBeGreaterThanOrEqual(constants.MAX_STRING_LENGTH)
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(dir, 'sparse.json')
  try {
    writeFileSync(file, '{')
    truncateSync(file, MAX_FILE_BYTES + 1)
    await expect(command.run([file])).rejects.toMatchObject({ code: 'file_too_large', message: expect.stringContaining('512 MiB') })
  } finally {
    rmSync(dir, { recursive: true })
  }
})

test('evidence of one worker’s value says that the committee did not check it', async () => {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(dir, 'evidence.json')
  const evidence = await makeEvidence({}, undefined, {
    graph: pickedGraph([call('verify(string proof)')], ['one.value write.proof']),
    terms: {
      chains: { 'eip155:31337': { controller: zeroAddress } },
      targets: { write: [{ chain: 'eip155:31337', contract: `0x${'11'.repeat(20)}` }] },
    },
    answer: ({ index }) => `{"proof":"proof ${index}"}`,
  })
  writeFileSync(file, JSON.stringify(evidence))
  const said = vi.spyOn(console, 'log').mockReturnValue()
  try {
    expect(await command.run([file])).toBe(EXIT.ok)
    expect(said.mock.calls.join('\n')).toContain('one takes one worker’s value, which the committee does not check.')
  } finally {
    said.mockRestore()
    rmSync(dir, { recursive: true })
  }
})
