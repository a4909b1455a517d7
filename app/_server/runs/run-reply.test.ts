import { expect, test } from 'vitest'
import { Fault } from '@/bricks/kit'
import { canSkipReplay } from './run-reply'

test.each([
  ['on a busy server', new Fault('server_busy', 'It failed.', { remedy: '' }), true],
  ['after its client has left', new Fault('client_left', 'It failed.', { remedy: '' }), false],
  ['after an unexpected error', new Error('It failed.'), false],
])('a run with unsent payments is shown without its replay %s', (_, error, expected) => {
  expect(canSkipReplay(error)).toBe(expected)
})
