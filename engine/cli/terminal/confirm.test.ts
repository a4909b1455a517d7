import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test, vi } from 'vitest'
import { confirm } from './confirm'

test.each([
  ['silence', () => {}, 1, true],
  ['no', (input) => input.write('no\n'), 60_000, false],
  ['the end of the input', (input) => input.end(), 60_000, false],
])('a question with a timeout is answered by %s', async (_, reply, yesAfterMs, isYes) => {
  const input = new PassThrough()
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(input)
  onTestFinished(() => stdin.mockRestore())
  const answer = confirm('', yesAfterMs)
  reply(input)
  expect(await answer).toBe(isYes)
})
