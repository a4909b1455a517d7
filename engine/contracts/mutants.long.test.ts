import { expect, test } from 'vitest'
import { compileStandardJson, readSource, standardJsonOf } from './compile'
import { checkGroupGas } from './group-gas.fixture'
import { checkGroupModel } from './group-model.fixture'
import { checkModel } from './model.fixture'
import { checkSafeModel } from './safe-model.fixture'
import { type CompilationUnit, RELEASED_UNITS, SECOND_GENERATION } from './units'

/** Compiles a unit with one change to a contract’s source. Returns a function that finds a contract’s creation code. */
function compileMutant(unit: CompilationUnit, contract: string, from: string, to: string) {
  const file = `src/${contract}.sol`
  expect(readSource(file)).toContain(from)
  const read = (path: string) => (path === file ? readSource(path).replace(from, to) : readSource(path))
  const artifacts = compileStandardJson(standardJsonOf(unit, read))
  return (name: string) => artifacts.find((artifact) => artifact.contract === name)?.bytecode ?? '0x'
}

test.each([
  ['one signature too few is enough', 'Signatures', '/ 3) / 2 + 1;', '/ 3) / 2;'],
  ['the founders can open again', 'Sets', 'currentVersion[deployment] != 0', 'signers.length == 1'],
  ['anyone can hand over', 'Sets', 'requireMembers(set, outgoing.members);', ''],
  ['a replaced set never expires', 'Sets', 'set.expiresAtMs = nowMs() + set.validityMs;', ''],
  ['a handover has no deadline', 'Sets', 'deadlineMs < nowMs()', 'deadlineMs == 0'],
  ['a call is marked only after it was made', 'Anchor', 'if (once) marks[key] = DELIVERING;', ''],
  ['any contract with a feed’s function counts as a feed', 'Anchor', '!= feedCodeHash ||', '== feedCodeHash ||'],
  ['a feed accepts older values', 'Feed', 'observedAtMs <= latest', 'observedAtMs == latest'],
  ['a feed accepts any future time', 'Feed', '|| observedAtMs > block.timestamp * 1000 + MAX_AHEAD_MS', ''],
  ['a move has no delay', 'Movable', 'block.timestamp < next.fromS ||', ''],
])('the model test finds the planted fault: %s', async (_, contract, from, to) => {
  const codeOf = compileMutant(SECOND_GENERATION, contract, from, to)
  await expect(checkModel(200, { anchor: codeOf('Anchor'), feed: codeOf('Feed') })).rejects.toThrow('Model violated')
})

function unitNamed(name: string): CompilationUnit {
  const unit = RELEASED_UNITS.find((one) => one.name === name)
  if (!unit) throw new Error(`There is no compilation unit ${name}.`)
  return unit
}

const groupMutant = (from: string, to: string) => compileMutant(unitNamed('feed-group'), 'FeedGroup', from, to)('FeedGroup')

test.each([
  ['anyone can write', 'if (msg.sender != writer) revert OnlyWriter();', ''],
  ['anyone can freeze', 'msg.sender != controller || ', ''],
  ['a frozen group writes', 'if (isFrozen) revert IsFrozen();', ''],
  ['a value from the second of the unfreeze is written', '<= unfrozenAtS', '< unfrozenAtS'],
  ['the freeze is recorded instead of the unfreeze', 'if (!value) unfrozenAtS', 'if (value) unfrozenAtS'],
  ['a moved feed stops the others', 'else emit Rejected(feed);', 'else revert AllRejected();'],
  ['a missing feed stops the others', 'if (feed.code.length == 0) return false;', ''],
  ['a report that writes nothing counts as delivered', 'if (!isAnyAccepted) revert AllRejected();', ''],
])('the group’s model test finds the planted fault: %s', async (_, from, to) => {
  await expect(checkGroupModel(40, groupMutant(from, to))).rejects.toThrow('Model violated')
})

test.each([
  ['a key can be used twice', 'job.doneBy[item.key].atS != 0', 'job.doneBy[item.key].atS == 1'],
  ['a revoked job finishes its batch', 'replace the grant.\n                requireGrant(job, rulesHash);', 'replace the grant.'],
  ['a recipient can re-enter', 'isRunning && wasRunning', 'isRunning && wasRunning && slot == 0'],
  ['spending is not counted', 'allowance.spent + uint128(amount)', 'uint128(amount)'],
])('the Safe module’s model test finds the planted fault: %s', async (_, from, to) => {
  const code = compileMutant(unitNamed('safe-calls'), 'SafeCalls', from, to)('SafeCalls')
  await expect(checkSafeModel(120, code)).rejects.toThrow('Model violated')
})

test('the group’s gas test finds a feed that ran out of gas and counts as a rejection', async () => {
  const code = groupMutant('gasBefore / 32', 'gasBefore / 128')
  await expect(checkGroupGas({ code })).rejects.toThrow('Model violated')
})
