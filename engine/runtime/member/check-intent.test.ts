import { hexToBytes, keccak256 } from 'viem'
import { describe, expect, test } from 'vitest'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { acceptanceDigest } from '../../protocol/attest/acceptance'
import { digestOfReport, withBigints } from '../../protocol/attest/families'
import { multisigOf, publicKeyOf, pureAddress } from '../../protocol/polkadot/accounts'
import { CONTROLLER_DELAY_BLOCKS, findDialect } from '../../protocol/polkadot/dialect'
import { encodeMark, MARK_KEY, receiverOf } from '../../protocol/polkadot/feed-value'
import { encodeRecord, NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import { checkIntent } from './check-intent'
import {
  ACCEPTED,
  EPOCH,
  keyAt,
  NOW_MS,
  nodeDeps,
  OPERATORS,
  REGISTRARS,
  STRANGER,
  simulatedDeps,
  verdictOf,
  word,
} from './fake-deps.fixture'
import { actOf, drawOf, feedBundle, signAct, taskOf, termsOf, upgradeOf } from './task.fixture'

const HUB = `polkadot:${'ab'.repeat(16)}`
const [CONTROLLER, FORMER_CONTROLLER] = [word('controller'), word('former controller')]
const onHub = { targets: { write: [{ chain: HUB, contract: 'feed' }] }, chains: { [HUB]: { controller: CONTROLLER } } }
const [named, drawn] = [taskOf('named', feedBundle, onHub), taskOf('drawn', feedBundle, onHub)]
const keysOf = (addresses) => addresses.map((address) => publicKeyOf(keyAt(address)))
const [operatorKeys, registrarKeys] = [keysOf(OPERATORS), keysOf(REGISTRARS)]
/** Blocks take 6 s. */
const at = { number: 100, hash: word('final block'), timeMs: NOW_MS }

function accountOf({ deployment }, founderKeys) {
  const created = { founderKeys, height: 7, index: 1 }
  return { ...created, address: pureAddress(created, deployment.id), collection: 3 }
}

const account = accountOf(named, operatorKeys)
const committee = { delegate: multisigOf(operatorKeys, named.deployment.id).address, delay: 0 }
const controller = { delegate: FORMER_CONTROLLER, delay: CONTROLLER_DELAY_BLOCKS }
const unopened = { proxies: [committee], counter: null }

/** Returns an Asset Hub that has an account’s proxies and collection in the block `at`. */
function chainWith({ address, proxies, owner = address, counter = 5, mark = null, metadata = assetHub }) {
  const storage = new Map()
  const store = (pallet, entry, keys, value) => {
    const codecs = assetHub.build.buildStorage(pallet, entry)
    storage.set(codecs.keys.enc(...keys), value && codecs.value.enc(value))
  }
  const entries = proxies.map(({ delegate, delay }) => ({ delegate: encodeSs58(delegate), proxy_type: { type: 'Any' }, delay }))
  store('Proxy', 'Proxies', [encodeSs58(address)], [entries, 0n])
  store('Nfts', 'Collection', [3], {
    owner: encodeSs58(owner),
    owner_deposit: 0n,
    items: 1,
    item_metadatas: 0,
    item_configs: 0,
    attributes: 0,
  })
  if (counter !== null) store('Nfts', 'Item', [3, counter], null)
  if (mark) store('Nfts', 'Attribute', findDialect(assetHub).attributeKeys(3, MARK_KEY), [hexToBytes(encodeMark(mark)), { amount: 0n }])
  return {
    settings: { blockTimeMs: 6_000 },
    runtimeAt: async () => ({ metadata }),
    storage: async (key, block) => (block === at.hash && storage.get(key)) || null,
    storageKeys: async (prefix) => [...storage.keys()].filter((key) => key.startsWith(prefix)),
  }
}

/** Checks an intent as a member of the multisig account of `keys`. By default the account is open, and this committee holds it. */
function contextOf(intent, { task = named, keys = operatorKeys, terms = termsOf(task), deps = nodeDeps(), ...state } = {}) {
  const multisig = multisigOf(keys, task.deployment.id)
  const chain = chainWith({
    address: (intent.account ?? account).address,
    proxies: [{ delegate: multisig.address, delay: 0 }, controller],
    ...state,
  })
  return checkIntent(intent, { task: { ...task, request: { chain: HUB, keys, at } }, terms, chain, at, multisig, deps })
}

const check = (intent, options) => verdictOf(contextOf(intent, options))
const elsewhere = { terms: { ...termsOf(named), chains: {} } }
const NOT_NAMED = `The terms do not name ${HUB}.`
const NOT_FOUNDED = 'The deployment’s account was not created by its founders.'
const OTHER_PROXIES = 'The account’s proxies are not this committee and the controller alone.'
const TOO_LONG = 'The call would stay valid for too long.'

describe('opening a chain', () => {
  const createAccount = { kind: 'create_account' }
  const createCollection = { kind: 'create_collection', account, collection: 3 }

  test('takes the controller from the terms', async () => {
    const context = { deployment: named.deployment.id, controller: CONTROLLER }
    expect(await contextOf(createAccount)).toEqual({ ...context, holders: {} })
    expect(await contextOf(createCollection, unopened)).toEqual({ ...context, holders: { committee: committee.delegate } })
  })

  test.each([
    ['an account by others than the founders', createAccount, { keys: registrarKeys }, 'Only the founders may open a chain.'],
    ['a collection by others than the founders', createCollection, { keys: registrarKeys }, 'Only the founders may open a chain.'],
    ['an account on a chain outside the terms', createAccount, elsewhere, NOT_NAMED],
    ['a collection on a chain outside the terms', createCollection, { ...unopened, ...elsewhere }, NOT_NAMED],
    ['a collection for an open account', createCollection, {}, 'The account is already open.'],
  ])('is refused for %s', async (_, intent, options, refusal) => {
    expect(await check(intent, options)).toBe(refusal)
  })
})

describe('a delivery', () => {
  const [one, two, three] = OPERATORS
  const RUN = word('run')

  function reportOf(change = {}, { signers = [one, two, three], ...domain } = {}) {
    const report = {
      deployment: named.deployment.id,
      bundle: feedBundle.digest,
      run: RUN,
      slot: 0,
      receiver: receiverOf(3),
      setHash: word('set'),
      payloadHash: keccak256('0x01'),
      deliveryGas: 0,
      setVersion: '0',
      observedAt: String(NOW_MS),
      validUntil: String(NOW_MS + 120_000),
      ...change,
    }
    const digest = digestOfReport(withBigints(report), { chain: HUB, anchor: account.address, ...domain })
    return { report, payload: '0x01', signatures: signers.map((address) => keyAt(address).sign(digest)) }
  }

  // The report is valid for 2 minutes, and members allow 4 more, which is 60 blocks.
  const deliver = { kind: 'deliver', account, counter: 5, lastBlock: 160, reports: [reportOf()] }
  const first = (...report) => ({ reports: [reportOf(...report)] })
  const second = (change, options) => ({ reports: [reportOf(), reportOf({ slot: 1, ...change }, options)] })
  const only = (count, slot = 0) => `Only ${count} of 3 members attested slot ${slot}.`
  const OTHER_RUN = 'The reports are not those of one run of this deployment.'
  const CARRIED = 'The chain has already carried this run or a later one.'
  const withoutCollection = { account: { ...account, collection: NO_COLLECTION }, ...first({ receiver: receiverOf(NO_COLLECTION) }) }
  const earlier = { run: word('earlier'), observedAtMs: NOW_MS - 1 }
  const withRecord = (mark) => ({ proxies: [committee, controller, ...encodeRecord({ counter: 5, mark, workers: [] })] })

  test.each([
    ['of one report', {}, {}],
    ['of two reports in the order of their slots', second(), {}],
    ['of a report in its last millisecond', {}, { deps: nodeDeps(NOW_MS + 120_000) }],
    ['after an earlier run', {}, { mark: earlier }],
    ['under terms that no longer name the chain', {}, elsewhere],
    ['with any last block to an account without a collection', { ...withoutCollection, lastBlock: 999 }, withRecord(earlier)],
    ['to an account whose record has no mark yet, and so an all-zero account', withoutCollection, withRecord(null)],
  ])('is accepted %s', async (_, change, options) => {
    expect(await check({ ...deliver, ...change }, options)).toBe(ACCEPTED)
  })

  test.each([
    ['to an account that others created', { account: accountOf(named, registrarKeys) }, {}, NOT_FOUNDED],
    ['to an account with a made-up address', { account: { ...account, address: word('other') } }, {}, NOT_FOUNDED],
    ['to an account of another committee', {}, { proxies: [{ delegate: word('other'), delay: 0 }, controller] }, OTHER_PROXIES],
    ['to an account with a further proxy', {}, { proxies: [committee, controller, { delegate: word('other'), delay: 5 }] }, OTHER_PROXIES],
    ['to an account that is not open', {}, { proxies: [committee] }, 'The account has no controller.'],
    ['to another owner’s collection', {}, { owner: word('other') }, 'The collection does not belong to the deployment’s account.'],
    ['after an earlier update', { counter: 4 }, {}, 'The call follows update 4, and the chain is at 5.'],
    ['after a future update', { counter: 6 }, {}, 'The call follows update 6, and the chain is at 5.'],
    ['that outlives its report', { lastBlock: 161 }, {}, TOO_LONG],
    ['that outlives one of its reports', second({ validUntil: String(NOW_MS + 114_000) }), {}, TOO_LONG],
    ['of another deployment’s report', first({ deployment: word('other') }), {}, OTHER_RUN],
    ['of reports of two runs', second({ run: word('other') }), {}, OTHER_RUN],
    ['of reports with two times', second({ observedAt: String(NOW_MS + 1) }), {}, OTHER_RUN],
    ['of a report twice', second({ slot: 0 }), {}, 'A report is repeated or out of order.'],
    ['of reports in reverse order', { reports: second().reports.toReversed() }, {}, 'A report is repeated or out of order.'],
    ['of another payload', { reports: [{ ...reportOf(), payload: '0x02' }] }, {}, 'The payload of slot 0 is not the attested one.'],
    ['with two signatures', first({}, { signers: [one, two] }), {}, only(2)],
    ['with two signatures of the second report', second({}, { signers: [one, two] }), {}, only(2, 1)],
    ['with a signature twice', first({}, { signers: [one, two, two] }), {}, only(2)],
    ['with a stranger’s signature', first({}, { signers: [one, two, STRANGER] }), {}, only(2)],
    ['that was attested for another account', first({}, { anchor: word('other') }), {}, only(0)],
    ['that was attested for another chain', first({}, { chain: `polkadot:${'cd'.repeat(16)}` }), {}, only(0)],
    ['for another collection', first({ receiver: receiverOf(4) }), {}, 'The report is for another collection.'],
    ['of an expired report', {}, { deps: nodeDeps(NOW_MS + 120_001) }, 'The report has expired.'],
    ['of the run that was delivered last', {}, { mark: { run: RUN, observedAtMs: NOW_MS - 1 } }, CARRIED],
    ['after a later run', {}, { mark: { run: word('later'), observedAtMs: NOW_MS + 1 } }, CARRIED],
  ])('is refused %s', async (_, change, options, refusal) => {
    expect(await check({ ...deliver, ...change }, options)).toBe(refusal)
  })

  test('does not count a malformed signature for a malformed key', async () => {
    const attested = reportOf({}, { signers: [one, two] })
    const reports = [{ ...attested, signatures: [...attested.signatures, `0x${'00'.repeat(65)}`] }]
    expect(await check({ ...deliver, reports }, { keys: [...operatorKeys.slice(0, 3), `0x05${'00'.repeat(32)}`] })).toBe(only(2))
  })
})

describe('a handover to operators', () => {
  const digest = acceptanceDigest(named.deployment.id, termsOf(named), NOW_MS)
  const acceptances = OPERATORS.map((operator) => ({ operator, atMs: NOW_MS, signature: keyAt(operator).sign(digest) }))
  const task = { ...named, acceptances }
  // A proposal lives for 30 minutes, and members allow 4 more, which is 340 blocks.
  const handover = { kind: 'handover', account, counter: 5, lastBlock: 440, nextKeys: operatorKeys }
  const opening = { counter: null }
  const withoutCollection = { ...opening, account: { ...account, collection: NO_COLLECTION } }
  const pallets = assetHub.decoded.pallets.filter(({ name }) => name !== 'Nfts' && name !== 'Uniques')
  const withoutNfts = { ...unopened, metadata: { ...assetHub, decoded: { ...assetHub.decoded, pallets } } }

  test('replaces the controller by the one in the terms, and lists no workers', async () => {
    const holders = { committee: committee.delegate, controller: FORMER_CONTROLLER }
    expect(await contextOf(handover, { task })).toEqual({ deployment: named.deployment.id, controller: CONTROLLER, holders })
  })

  test.each([
    ['opens an account', opening, unopened, ACCEPTED],
    ['opens an account without a collection on a chain without NFTs', withoutCollection, withoutNfts, ACCEPTED],
    [
      'needs a collection on a chain with NFTs',
      withoutCollection,
      unopened,
      'The chain has an NFT pallet, so the account needs a collection.',
    ],
    ['does not open an account twice', opening, { counter: null }, 'The account is already open.'],
    ['does not open an account on a chain outside the terms', opening, { ...unopened, ...elsewhere }, NOT_NAMED],
    ['does not outlive its proposal', { lastBlock: 441 }, {}, TOO_LONG],
    ['needs their keys', { nextKeys: registrarKeys }, {}, 'The public keys are not those of the next committee.'],
    [
      'needs a quorum of acceptances',
      {},
      { task: { ...task, acceptances: acceptances.slice(2) } },
      'Only 2 of 4 new operators have accepted these terms; 3 are needed.',
    ],
  ])('%s', async (_, change, options, verdict) => {
    expect(await check({ ...handover, ...change }, { task, ...options })).toBe(verdict)
  })

  test('is refused under superseded terms', async () => {
    const deps = nodeDeps()
    const upgraded = { ...task, signedAct: upgradeOf(named, 2) }
    expect(await check(handover, { task: upgraded, deps })).toBe(ACCEPTED)
    expect(await check(handover, { task, deps })).toBe('The owner has signed newer terms for this deployment.')
  })
})

describe('a handover to a drawn committee', () => {
  const drawAt = (epoch) => drawOf(termsOf(drawn), drawn.deployment.id, epoch)
  const current = drawAt(EPOCH)
  const base = { kind: 'handover', account: accountOf(drawn, registrarKeys), counter: 5, lastBlock: 440 }
  const handOver = (draw, { members = draw?.members ?? [], deps = simulatedDeps() } = {}) =>
    contextOf({ ...base, nextKeys: keysOf(members.map(({ address }) => address)) }, { task: { ...drawn, draw }, deps })

  test.each([EPOCH - 1, EPOCH + 1])('of the adjacent epoch %i lists its workers', async (epoch) => {
    const draw = drawAt(epoch)
    expect((await handOver(draw)).workers).toEqual(draw.members.map(({ index }) => index))
  })

  test.each([
    ['without its draw', undefined, {}, 'The next committee comes without its draw.'],
    ['two epochs ago', drawAt(EPOCH - 2), {}, `Epoch ${EPOCH - 2} is not current.`],
    ['two epochs ahead', drawAt(EPOCH + 2), {}, `Epoch ${EPOCH + 2} is not current.`],
    ['with other members', { ...current, members: current.members.slice(1) }, {}, 'The committee is not the one that was drawn.'],
    ['with other keys', current, { members: current.members.slice(1) }, 'The public keys are not those of the next committee.'],
    ['by a node', current, { deps: nodeDeps() }, 'A node accepts nothing that simulated workers were drawn for or have signed.'],
  ])('is refused %s', async (_, draw, options, refusal) => {
    expect(await verdictOf(handOver(draw, options))).toBe(refusal)
  })
})

describe('closing an account', () => {
  const close = { kind: 'close', account }
  const showing = (newestAct) => ({ task: { ...named, newestAct } })
  const closing = actOf(named, 'close', 2)

  test('leaves it to its current controller, or to the one in the terms if it has none', async () => {
    expect((await contextOf(close, showing(closing))).controller).toBe(FORMER_CONTROLLER)
    expect((await contextOf(close, { ...showing(closing), ...unopened })).controller).toBe(CONTROLLER)
  })

  test('needs an account that the founders created and this committee holds', async () => {
    expect(await check({ ...close, account: accountOf(named, registrarKeys) }, showing(closing))).toBe(NOT_FOUNDED)
    expect(await check(close, { ...showing(closing), proxies: [{ delegate: word('other'), delay: 0 }, controller] })).toBe(OTHER_PROXIES)
  })

  test('needs the owner’s close', async () => {
    expect(await check(close, showing(actOf(named, 'pause', 2)))).toBe('The owner has not closed this deployment.')
    expect(await check(close, showing(signAct({ ...closing.act, owner: STRANGER })))).toBe(
      'The action was not signed by the owner of this deployment.',
    )
  })
})
