import { expect, test } from 'vitest'
import { chooseSignInSite } from './sign-in-site'

const PUBLIC = 'https://oracle.example'
const siteFor = (headers: Record<string, string>, publicSite?: string) =>
  chooseSignInSite(new Request('http://127.0.0.1:3000/', { headers }), publicSite)

test.each<Record<string, string>>([
  { host: 'oracle.example' },
  { host: 'oracle.example:8443' },
  { host: 'oracle-login.example', origin: 'https://oracle-login.example' },
  { host: 'oracle.example', 'x-forwarded-host': 'oracle-login.example' },
  { host: 'oracle.example', 'x-forwarded-host': 'localhost' },
  { host: '127.0.0.1:3000', 'x-forwarded-host': 'oracle-login.example' },
  { host: 'oracle-login.example.localhost' },
  { host: 'localhost.oracle-login.example' },
  { host: 'localhost@oracle-login.example' },
  { host: 'localhost:99999' },
  { host: '' },
])('with a public URL, a request with %o gets that URL', (headers) => {
  expect(siteFor(headers, PUBLIC)).toBe(PUBLIC)
})

test.each([
  ['localhost:8080', 'http://localhost:8080'],
  ['127.0.0.1:3000', 'http://127.0.0.1:3000'],
  ['[::1]:3000', 'http://[::1]:3000'],
  ['oracle-login.example@localhost', 'http://localhost'],
  ['localhost/oracle-login.example', 'http://localhost'],
])('the loopback host %s gets %s and nothing else of the request', (host, site) => {
  expect(siteFor({ host, 'x-forwarded-host': host, origin: 'http://oracle-login.example' }, PUBLIC)).toBe(site)
})

test.each<[Record<string, string>, string]>([
  [{ host: 'Phat:3000' }, 'http://phat:3000'],
  [{ host: 'one.example:443', origin: 'https://one.example' }, 'https://one.example'],
  [{ host: 'one.example', 'x-forwarded-proto': 'https', 'x-forwarded-host': 'two.example' }, 'https://one.example'],
  [{ host: 'one"{.example' }, 'http://localhost'],
])('without a public URL, a request with %o gets %s', (headers, site) => {
  expect(siteFor(headers)).toBe(site)
})
