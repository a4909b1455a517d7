import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import * as jobs from '../jobs/run-job'
import * as results from '../queries/results/find-results'
import { stubDatabase } from '../testing/stand-ins.fixture'
import { getRun } from './run-reply'
import * as sizes from './run-size'
import * as runs from './runs'

test.each([
  ['a small run', {}, 'read here'],
  ['a large run', { isLarge: true }, 'read in a job'],
  ['a large run on a busy server', { isLarge: true, code: 'server_busy' }, 'server_busy'],
  ['a run with unsent payments', { isUnmade: true }, 'read in a job'],
  ['that run on a busy server', { isUnmade: true, code: 'server_busy' }, 'read here'],
  ['that run after its client has left', { isUnmade: true, code: 'client_left' }, 'client_left'],
])('a job process reads only runs that need it: %s', async (_, { isLarge = false, isUnmade = false, code }, expected) => {
  stubDatabase({})
  vi.spyOn(sizes, 'isLargeReply').mockResolvedValue(isLarge)
  vi.spyOn(results, 'hasUnmadePayments').mockResolvedValue(isUnmade)
  vi.spyOn(runs, 'readRun').mockResolvedValue('read here')
  vi.spyOn(jobs, 'runJob').mockImplementation(async () =>
    code ? Promise.reject(new Fault(code, 'It failed.', { remedy: '' })) : 'read in a job',
  )
  expect(await getRun({ params: { id: 'r' }, query: {} }, { headers: [] }).catch((error) => error.code)).toBe(expected)
})
