import { expect, it } from 'vitest'
import { Fault } from '../../bricks/kit'
import { missedSources } from './missed-sources'

const fault = (sources?: { title: string; message: string }[]) =>
  new Fault('x', 'It failed.', { remedy: '', ...(sources ? { sources } : {}) }).toJSON()
const request = { method: 'GET', url: 'https://api.example.com/price', headers: {} }
const refused = (status: number) => [{ request, reply: { status, headers: {}, body: '', receivedAtMs: 0 } }]

it('names what more than f workers missed, the most missed first', () => {
  const missing = (...titles: string[]) => ({
    exchanges: refused(500),
    trace: { oracle: { fault: fault(titles.map((title) => ({ title, message: 'Too many requests.' }))) } },
  })
  const workers = [missing('OKX', 'Kraken'), missing('Kraken'), missing('Kraken', 'OKX'), missing('Kraken', 'OKX', 'Gate'), missing('Gate')]
  expect(missedSources(workers, 2)).toBe(
    'Kraken gave nothing to 4 of 5 workers: Too many requests. OKX gave nothing to 3 of 5 workers: Too many requests.',
  )
  expect(missedSources(workers, 4)).toBe('')
})
it('names the host that refused, where a fault names no source', () => {
  const worker = { exchanges: refused(429), trace: { fetch: { fault: fault() } } }
  expect(missedSources([worker, worker], 1)).toBe('api.example.com gave nothing to 2 of 2 workers: It answered 429.')
})
it('says nothing of workers that did without', () => {
  const worker = { exchanges: refused(429), trace: { fetch: {} } }
  expect(missedSources([worker, worker], 1)).toBe('')
})
