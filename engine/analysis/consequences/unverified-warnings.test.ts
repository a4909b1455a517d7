import { expect, test } from 'vitest'
import { taskOf, termsOf } from '../../runtime/member/task.fixture'
import { call, type Node, pickedGraph, script } from '../../workflow/compile/unverified.fixture'
import { listProposedConsequences } from './list-proposed-consequences'
import { unverifiedWarnings } from './unverified-warnings'
import { contentOf } from './version'

function contentWith(agree: string) {
  const nodes = [script('text', 'stateful-script'), call('post(string text)')]
  const content = contentOf(pickedGraph(nodes, ['one.value script.text', 'script.value write.text'], agree))
  if (!content) throw new Error('The graph does not compile.')
  return content
}

const [picked, agreed] = [contentWith('pick-one'), contentWith('identical')]
const RESULT = 'The receiver of post(string text) in “write” must verify what it gets.'

test('the owner must confirm that the receiver verifies one worker’s value', () => {
  expect(unverifiedWarnings(picked, picked)).toMatchObject([
    { code: 'receiver_must_verify', message: expect.stringContaining(RESULT), needsConfirmation: true },
  ])
  expect(unverifiedWarnings(agreed, agreed)).toEqual([])
})

test('a message gets a warning if it has the value, but not if it only follows the write', () => {
  const warningsWith = (wire: string, message: string) => {
    const tell: Node = ['tell', 'notify', { url: 'https://hooks.example.org/a', message }]
    const content = contentOf(pickedGraph([call('post(string text)'), tell], ['one.value write.text', wire]))
    return content && unverifiedWarnings(content, undefined)
  }
  expect(warningsWith('one.value tell.value', '{{value}}')).toHaveLength(2)
  expect(warningsWith('write.delivered tell.run', 'Posted.')).toHaveLength(1)
})

test('an approver must accept it too', () => {
  const task = taskOf('drawn')
  const terms = termsOf(task)
  const listed = listProposedConsequences(task.deployment.id, { was: { terms, content: agreed }, now: { terms, content: picked } })
  expect(listed).toContainEqual(expect.objectContaining({ harm: 'data', result: RESULT, needsAcceptance: true }))
})

test('an upgrade that treats the stored values of one worker as agreed needs confirmation', () => {
  expect(unverifiedWarnings(agreed, picked)).toMatchObject([{ code: 'unverified_state', needsConfirmation: true }])
})
