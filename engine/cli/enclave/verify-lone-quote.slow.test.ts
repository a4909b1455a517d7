import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { readSample, samplePath, serveCollateral } from '../../adapters/intel/services.fixture'
import { createTestVendor } from '../../adapters/intel/test-vendor.fixture'
import { enclavePolicySchema } from '../../protocol/deploy/enclave-policy'
import { command } from '../commands/verify'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-quote-'))
afterAll(() => rmSync(folder, { recursive: true }))

function save(content: string | Buffer): string {
  writeFileSync(path.join(folder, 'quote'), content)
  return path.join(folder, 'quote')
}

async function print(...args: string[]) {
  const lines: string[] = []
  vi.spyOn(console, 'log').mockImplementation((line) => lines.push(line))
  return { exit: await command.run(args), text: lines.join('\n') }
}

async function verify(...args: string[]) {
  const { exit, text } = await print('--quote', ...args, '--json')
  return { exit, ...JSON.parse(text) }
}

const rawSample = (name: string) => JSON.parse(readFileSync(samplePath(name), 'utf8'))
const timeOf = (name: string) => ['--time', rawSample(name).verifyAt]
const published = (name: string) => verify(samplePath(name), ...timeOf(name))

test('each published quote gives the result in its README', async () => {
  expect(await published('sgx')).toMatchObject({
    exit: 0,
    quote: { status: 'ConfigurationAndSWHardeningNeeded', measurements: { kind: 'sgx' } },
  })
  expect(await published('tdx')).toMatchObject({ exit: 0, quote: { status: 'UpToDate' }, notes: [expect.stringContaining('no event log')] })
  const later = await verify(samplePath('tdx'), '--collateral', samplePath('dstack-august'), ...timeOf('dstack-august'))
  expect(later).toMatchObject({
    quote: { status: 'OutOfDate' },
    notes: expect.arrayContaining([expect.stringContaining('deploy refuses')]),
  })
  expect(await published('tdx-v5-unrated')).toMatchObject({ exit: 1, checks: [{ code: 'enclave_revoked' }] })

  const [march, august] = [await published('dstack-march'), await published('dstack-august')]
  const program = `0x${createHash('sha256').update(rawSample('dstack-march').appCompose).digest('hex')}`
  expect(march).toMatchObject({
    exit: 0,
    quote: { status: 'UpToDate' },
    policy: { programs: [program], keyProvider: { name: 'local-sgx' } },
  })
  expect(august).toMatchObject({ exit: 0, policy: { programs: [expect.stringMatching(/^0x2911e1f7/)], systems: march.policy.systems } })

  const kms = await verify(samplePath('dstack-kms'))
  expect(kms).toMatchObject({ exit: 1, checks: [{ code: 'enclave_collateral' }, { id: 'log', ok: true }] })
  expect([kms.quote.measurements.keyProvider.name, kms.quote.status, kms.policy]).toEqual(['kms', undefined, undefined])
})

test('expired collateral is refused with the time at which it was valid, and the printed policy can be used as it is', async () => {
  vi.spyOn(Date, 'now').mockReturnValue(Date.UTC(2027, 0, 1))
  const expired = await print('--quote', samplePath('dstack-march'))
  expect(expired).toEqual({ exit: 1, text: expect.stringMatching(/^DIFF {2}enclave_collateral_expired.*The quote is unverified/s) })
  const { exit, text } = await print('--quote', samplePath('dstack-march'), '--time', /--time (\S+)\./.exec(expired.text)?.[1] ?? '')
  expect([exit, enclavePolicySchema.safeParse(JSON.parse(text.slice(text.indexOf('{')))).success]).toEqual([0, true])
})

test('the log of another boot gives no policy', async () => {
  const file = save(JSON.stringify({ ...rawSample('dstack-march'), eventLog: rawSample('dstack-august').eventLog }))
  const verdict = await verify(file, ...timeOf('dstack-march'))
  expect([verdict.exit, verdict.checks[1].code, verdict.policy]).toEqual([1, 'enclave_log', undefined])
})

test('a quote never passes as evidence, and a file with a format is never read as a quote', async () => {
  const unflagged = await print(samplePath('tdx'), ...timeOf('tdx'))
  expect(unflagged).toEqual({ exit: 1, text: expect.stringMatching(/UpToDate.*mrtd.*no evidence of a run.*add --quote\.$/s) })
  expect(JSON.parse((await print(samplePath('tdx'), ...timeOf('tdx'), '--json')).text).ok).toBe(false)
  for (const fields of [rawSample('tdx'), { enclave: rawSample('tdx') }]) {
    const forged = save(JSON.stringify({ format: 'phat.evidence/3', ...fields }))
    expect(await print(forged)).toEqual({ exit: 1, text: expect.not.stringContaining('Intel') })
    await expect(print('--quote', forged)).rejects.toThrow('is not a quote')
  }
})

test('a file’s address, sealing key and appCompose must match its quote', async () => {
  const failedCodes = async (file: object) => {
    const { checks, policy } = await verify(save(JSON.stringify(file)), ...timeOf('dstack-march'))
    expect(policy).toBeUndefined()
    return checks.flatMap(({ code }: { code?: string }) => code ?? [])
  }
  const address = `0x${'1a'.repeat(20)}` as const
  const own = createTestVendor(Date.now()).claim(address)
  const march = rawSample('dstack-march')
  expect(await failedCodes({ address, enclave: own })).toEqual(['enclave_collateral'])
  expect(await failedCodes({ address, enclave: { ...march, sealingKey: own.sealingKey } })).toEqual(['enclave_key'])
  expect(await failedCodes({ address, enclave: march })).toEqual(['enclave_key'])
  expect(await failedCodes({ ...march, appCompose: '{}' })).toEqual(['enclave_program'])
  expect(await failedCodes({ ...march, eventLog: undefined })).toEqual(['enclave_program'])
})

test('a bare quote is verified with the collateral of a service', async () => {
  const { quote, collateral } = readSample('tdx')
  const service = await serveCollateral(() => collateral)
  try {
    for (const content of [Buffer.from(quote.slice(2), 'hex'), `${quote}\n`, quote.slice(2).toUpperCase().replace(/.{60}/g, '$&\n')])
      expect(await verify(save(content), '--collateral', service.origin, ...timeOf('tdx'))).toMatchObject({ quote: { status: 'UpToDate' } })
    expect(await verify(save(quote.slice(0, 2000)))).toMatchObject({ exit: 1, checks: [{ code: 'enclave_quote' }] })
  } finally {
    await service.close()
  }
})

test('the built command verifies Intel’s quotes, and refuses the test vendor’s', () => {
  const phat = (...args: string[]) => spawnSync(process.execPath, ['phat.mjs', 'verify', '--quote', ...args], { encoding: 'utf8' })
  expect(phat(samplePath('tdx'), ...timeOf('tdx'))).toMatchObject({ status: 0, stdout: expect.stringContaining('UpToDate') })
  const vendor = createTestVendor(Date.now())
  const refused = phat(save(JSON.stringify({ ...vendor.claim('0x01'), collateral: vendor.collateral })))
  expect(refused).toMatchObject({ status: 1, stdout: expect.stringMatching(/^DIFF {2}enclave_quote: .*Intel’s root/) })
})
