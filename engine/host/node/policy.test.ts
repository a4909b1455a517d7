import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Fault, HttpRequest } from '../../../bricks/kit'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { termsHash } from '../../protocol/deploy/terms'
import { checkAdmission, checkHost } from './admit'
import { initFolder } from './folder'
import { scratchDir, thrownBy } from './folder.fixture'
import { allowAnyOwner, allowOwner, followPolicy, readPolicy } from './policy'
import { createRequestLimiter } from './request-limits'

const ALICE = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'
const ALICE_SS58 = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const BOB = `0x${'ab'.repeat(20)}` as const
const terms: DeploymentTerms = { bundleId: 'b', targets: {}, committee: { operators: [] }, stakePha: 1, validityMs: 60_000, chains: {} }
const admission = (owner: `0x${string}`, given = terms) => ({ deployment: { id: '0x01' as const, owner, nonce: 0 }, terms: given })

function fileWith(content: string | Uint8Array): string {
  const file = initFolder(scratchDir()).paths.policy
  writeFileSync(file, content)
  return file
}

const EDITED = `\ufeff{\r\n  // Alice and Bob\r\n  "owners": [" ${ALICE_SS58}", "0x${'AB'.repeat(20)}",],\r\n  refusedHosts: ["https://Example.com:8443/a", "*.b.org."],\r\n}`

test.each([Buffer.from(EDITED), Buffer.from(EDITED, 'utf16le')])('a policy is read as editors save it (%#)', (bytes) => {
  expect(readPolicy(fileWith(bytes))).toMatchObject({ owners: [ALICE, BOB], refusedHosts: ['example.com', 'b.org'] })
})

test.each([
  ['{"owner": []}', 'There is no setting “owner”'],
  ['{"owners": "all"}', 'owners: Use "any", or a list'],
  [`{"owners": ["${ALICE_SS58.replace('5Grw', '5Grx')}"]}`, 'is not an account’s address'],
  ['{"requestsPerDay": "100"}', 'requestsPerDay: Use a whole number'],
  ['{"refusedHosts": ["a.com, b.com"]}', 'is not a host name'],
  [`{"terms": {"${BOB}": ["0x12"]}}`, 'Use a terms hash'],
  ['{"owners": [], "owners": "any"}', 'owners'],
  ['{"refusedCalls": ["Balances::transfer"]}', 'Use a list of pallets'],
  ['{"owners": [', 'policy.json: '],
  ['[]', 'It must hold one object'],
])('the policy %s is refused with its mistake', (text, message) => {
  expect(thrownBy(() => readPolicy(fileWith(text)))).toMatchObject({
    code: 'node_policy_invalid',
    message: expect.stringContaining(message),
  })
})

test.each([
  ['*', true],
  ['Balances', true],
  ['balances.transferKeepAlive', true],
  ['Balances.transfer', false],
  ['Balance', false],
])('refusedCalls with %s refuses terms that permit Balances.transfer_keep_alive: %s', (entry, isRefused) => {
  const policy = readPolicy(fileWith(JSON.stringify({ owners: 'any', refusedCalls: [entry] })))
  const chains = {
    [`polkadot:${'45'.repeat(16)}`]: { controller: ALICE, calls: ['Balances.transfer_keep_alive'] },
  } satisfies DeploymentTerms['chains']
  const admit = () => checkAdmission(policy, admission(BOB, { ...terms, chains }))
  if (isRefused) expect(thrownBy(admit)).toMatchObject({ code: 'node_call_refused' })
  else admit()
  checkAdmission(policy, admission(BOB))
})

test('a change applies at once, a mistake keeps the previous policy, and a deleted file admits nobody', () => {
  const file = fileWith('{}')
  const faults: Fault[] = []
  const policy = followPolicy(file, (fault) => faults.push(fault))
  allowOwner(file, ALICE_SS58)
  expect(policy().owners).toEqual([ALICE])
  writeFileSync(file, '{"owners": "everyone"}')
  expect([policy().owners, policy().owners, faults.length]).toEqual([[ALICE], [ALICE], 1])
  rmSync(file)
  expect(policy().owners).toEqual([])
})

test('an owner is admitted once under any spelling, and the refusal names the command', () => {
  const file = fileWith('{}')
  expect(thrownBy(() => checkAdmission(readPolicy(file), admission(ALICE)))).toMatchObject({
    code: 'node_owner_refused',
    remedy: expect.stringContaining(`phat node allow ${ALICE_SS58}`),
  })
  allowOwner(file, ALICE_SS58)
  checkAdmission(allowOwner(file, ALICE), admission(ALICE))
  expect(JSON.parse(readFileSync(file, 'utf8')).owners).toEqual([ALICE_SS58])
})

test('commands keep the comments of a policy beside what they describe', () => {
  const file = fileWith(`// Reviewed in May.\n{\n  "owners": [\n    "${BOB}" // Bob, at example.org\n  ],\n  requestsPerDay: 5 # Low\n}\n`)
  const hash = termsHash(terms)
  allowOwner(file, ALICE, [hash])
  expect(readFileSync(file, 'utf8')).toBe(
    `// Reviewed in May.\n{\n  "owners": [\n    "${BOB}", // Bob, at example.org\n    "${ALICE}"\n  ],\n  requestsPerDay: 5, # Low\n  "terms": {"${ALICE}":["${hash}"]}\n}\n`,
  )
  allowAnyOwner(file)
  expect(readFileSync(file, 'utf8')).toMatch(/^\/\/ Reviewed in May.*Bob, at example.org.*5, # Low/s)
  expect(readPolicy(file)).toMatchObject({ owners: 'any', requestsPerDay: 5, totalRequestsPerDay: 200_000, terms: { [ALICE]: [hash] } })
})

test.each([
  Buffer.from(EDITED),
  Buffer.from(EDITED, 'utf16le'),
  '{}',
  '{owners: [ // Nobody, yet\n], terms: {/* None */},}',
  `{“owners”: [], "owners": [], 'terms': {'${BOB}': []}}`,
])('commands can edit any policy that the node can read (%#)', (content) => {
  const file = fileWith(content)
  const before = readPolicy(file)
  const hash = termsHash(terms)
  allowOwner(file, BOB, [hash])
  expect(readPolicy(file)).toEqual({ ...before, owners: [...new Set([...before.owners, BOB])], terms: { [BOB]: [hash] } })
  allowAnyOwner(file)
  expect(readPolicy(file)).toMatchObject({ owners: 'any', refusedHosts: before.refusedHosts, terms: { [BOB]: [hash] } })
})

test('pinned terms bind only their owner, also when any owner is admitted', () => {
  const file = fileWith('{}')
  allowOwner(file, ALICE_SS58, [termsHash(terms)])
  const policy = allowAnyOwner(file)
  const upgraded = { ...terms, validityMs: 120_000 }
  checkAdmission(policy, admission(ALICE))
  checkAdmission(policy, admission(BOB, upgraded))
  expect(thrownBy(() => checkAdmission(policy, admission(ALICE, upgraded)))).toMatchObject({ code: 'node_terms_refused' })
})

test('opening a node to any owner sets daily limits, and keeps those that the operator chose', () => {
  expect(allowAnyOwner(fileWith('{}'))).toMatchObject({ owners: 'any', requestsPerDay: 20_000, totalRequestsPerDay: 200_000 })
  const chosen = { requestsPerDay: 5, totalRequestsPerDay: 7 }
  expect(allowAnyOwner(fileWith(JSON.stringify(chosen)))).toMatchObject(chosen)
})

test('a refused host includes its subdomains and every port', () => {
  const policy = readPolicy(fileWith('{"refusedHosts": ["example.com"]}'))
  for (const url of ['https://example.com', 'http://API.example.com.:8080/x'])
    expect(thrownBy(() => checkHost(policy, url))).toMatchObject({ code: 'node_host_refused' })
  for (const url of ['https://notexample.com', 'chain:eip155:1']) checkHost(policy, url)
})

test('request limits hold per owner and in total, survive a restart, and end with the UTC day', async () => {
  const { paths } = initFolder(scratchDir())
  writeFileSync(paths.policy, '{"requestsPerDay": 2, "totalRequestsPerDay": 3}')
  let nowMs = Date.UTC(2030, 0, 1, 23, 59)
  const request: HttpRequest = { method: 'GET', url: 'https://example.com', headers: {}, timeoutMs: 1, maxBytes: 1 }
  const http = { request: async () => ({ status: 200, headers: {}, body: '', receivedAtMs: nowMs }) }
  async function observeAfterRestart(owner: `0x${string}`, requests: number) {
    const limited = createRequestLimiter(paths.requests, () => readPolicy(paths.policy), { nowMs: () => nowMs })(http, owner)
    for (let sent = 0; sent < requests; sent++) await limited.request(request)
  }
  await observeAfterRestart(ALICE, 2)
  await expect(observeAfterRestart(ALICE, 1)).rejects.toThrow('2 requests a day for this owner')
  await observeAfterRestart(BOB, 0)
  await expect(observeAfterRestart(BOB, 0)).rejects.toThrow('3 requests a day for all owners')
  nowMs += 60_000
  await observeAfterRestart(ALICE, 1)
  await expect(observeAfterRestart(ALICE, 2)).rejects.toThrow('2 requests a day for this owner')
})

test('a node that admits any owner counts requests for a limited number of owners a day', () => {
  const { paths } = initFolder(scratchDir())
  const owners = Object.fromEntries(Array.from({ length: 999 }, (_, index) => [`0x${index}`, 1]))
  writeFileSync(paths.requests, JSON.stringify({ day: '1970-01-01', owners }))
  const policy = allowAnyOwner(paths.policy)
  const limit = createRequestLimiter(paths.requests, () => policy, { nowMs: () => 0 })
  const http = { request: () => Promise.reject(new Error('Not sent.')) }
  limit(http, ALICE)
  expect(thrownBy(() => limit(http, BOB))).toMatchObject({ code: 'node_request_limit' })
  limit(http, ALICE)
})
