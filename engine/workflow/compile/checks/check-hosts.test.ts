import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { isPrivateHost } from '../../../../bricks/kit'
import { isPublicAddress } from '../../../adapters/http/address'
import { feedGraph } from '../../../runtime/testing/installation.fixture'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

const found = (origin: string, allowedHosts: string[] = []) =>
  compile(feedGraph(origin), catalogueOf(bricks), { allowedHosts }).diagnostics.filter(({ code }) => code === 'inner_host')

it.each(['http://localhost:3000', 'http://127.1:3000', 'http://[::1]:3000', 'http://192.168.0.4', 'https://api.localhost'])(
  'warns that no worker reaches %s, and still compiles it',
  (origin) => {
    expect(found(origin)).toMatchObject([{ severity: 'warning', node: 'fetch', path: 'url', host: new URL(origin).host }])
    expect(compile(feedGraph(origin), catalogueOf(bricks)).ok).toBe(true)
  },
)
it.each(['https://api.example.com', 'https://1.1.1.1', 'http://[2606:4700::1111]', 'https://localhost.example.com'])(
  'says nothing of %s',
  (origin) => {
    expect(found(origin)).toEqual([])
  },
)
it.each([
  ['http://127.0.0.1:3000', '127.0.0.1:3000', 0],
  ['http://[::1]:3000', '::1:3000', 0],
  ['http://[::1]', '::1:80', 0],
  ['https://192.168.0.4', '192.168.0.4:443', 0],
  ['http://127.0.0.1:3001', '127.0.0.1:3000', 1],
  ['http://localhost:3000', '127.0.0.1:3000', 1],
])('for %s, when the installation allows %s, gives %i warnings', (origin, allowed, count) => {
  expect(found(origin, [allowed])).toHaveLength(count)
})
it('takes for an inner address only what workers refuse', () => {
  for (let first = 0; first < 256; first++)
    for (let second = 0; second < 256; second++) {
      const ip = `${first}.${second}.77.7`
      if (isPrivateHost(ip)) expect(isPublicAddress(ip), ip).toBe(false)
    }
})
