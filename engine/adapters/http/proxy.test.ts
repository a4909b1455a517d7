import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, connect, Socket } from 'node:net'
import { getGlobalDispatcher, setGlobalDispatcher } from 'undici'
import { expect, onTestFinished, test, vi } from 'vitest'
import { applyProxyToFetch, createHttp, guardedFetch, guardedSocket } from '.'
import { startLoopback } from './loopback.fixture'
import { proxyFromEnv } from './proxy-settings'
import type { Resolve } from './ssrf-guard'

/** The proxy of these tests leads every tunnel to one loopback server, so no packet goes to these addresses. */
const ADDRESSES: Record<string, string[]> = {
  'source.example': ['2606:2800::1', '93.184.216.34'],
  'rebound.example': ['93.184.216.34', '10.0.0.7'],
  localhost: ['127.0.0.1'],
}
const resolve: Resolve = (host, done) =>
  done(
    null,
    (ADDRESSES[host] ?? []).map((address) => ({ address, family: address.includes(':') ? 6 : 4 })),
  )

/** Fails every connection that is not for one of the test’s servers, so that even a broken guard or proxy setting reaches nothing else. */
function connectOnlyTo(ports: readonly number[]) {
  const open = Socket.prototype.connect
  vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...args) {
    const { host, port } = Object(args.flat()[0])
    const isOwn = ['127.0.0.1', 'localhost'].includes(host) && ports.includes(Number(port))
    return isOwn ? open.apply(this, args) : this.destroy(new Error(`The test connected to ${host}:${port}.`))
  })
}

async function setUp(env: Record<string, string> = {}, answer = (_target: string) => '200 OK\r\n\r\n') {
  const source = await startLoopback(({ headers }, response) => response.end(`${headers.host} ${headers['proxy-authorization']}`))
  const tunnels: string[] = []
  const sockets: { destroy(): void }[] = []
  const proxy = createServer().on('connect', ({ url = '', headers }, socket) => {
    tunnels.push(url)
    const isKnown = headers['proxy-authorization'] === `Basic ${btoa('ann:p@ss')}`
    socket.write(`HTTP/1.1 ${isKnown ? answer(url) : '407 No\r\n\r\n'}`)
    const onward = connect(source.port, '127.0.0.1')
    for (const end of [socket, onward]) sockets.push(end.on('error', () => end.destroy()))
    socket.pipe(onward).pipe(socket)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const { port: proxyPort } = proxy.address() as AddressInfo
  connectOnlyTo([proxyPort, source.port])
  const at = `127.0.0.1:${proxyPort}`
  for (const [name, value] of Object.entries({ PHAT_PROXY_URL: 'http://ann:p%40ss@AT', ...env })) vi.stubEnv(name, value.replace('AT', at))
  const http = createHttp({ clock: { nowMs: () => 0 }, resolve, allow: (host, port) => host === 'nav.internal' || port === source.port })
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy()
    proxy.close()
    await Promise.all([http.close(), source.close()])
  })
  const get = async (url: string) => (await http.request({ method: 'GET', url, headers: {}, timeoutMs: 30_000, maxBytes: 100 })).body
  return { source, tunnels, get, proxyPort }
}

test('the proxy is asked for the address that was checked, and the source gets its name but no credentials', async () => {
  const { tunnels, get } = await setUp({}, (target) => (target.startsWith('93.') ? '503 No route\r\n\r\n' : '200 OK\r\n\r\n'))
  expect(await get('http://source.example/')).toBe('source.example undefined')
  expect(await get('http://nav.internal:8080/')).toBe('nav.internal:8080 undefined')
  expect(tunnels).toEqual(['93.184.216.34:80', '[2606:2800::1]:80', 'nav.internal:8080'])
})

test.each([
  ['local', 'rebound.example'],
  ['local', '10.0.0.7'],
  ['proxy', '10.0.0.7'],
  ['proxy', 'localhost'],
])('with the guard “%s”, the proxy is not asked for %s', async (guard, host) => {
  const { tunnels, get, proxyPort } = await setUp({ PHAT_PROXY_GUARD: guard })
  await expect(get(`http://${host}:${proxyPort}/`)).rejects.toMatchObject({ code: 'http_refused_address' })
  expect(tunnels).toEqual([])
})

test('a proxy that has been handed the guard gets the name, which need not resolve here', async () => {
  const { tunnels, get } = await setUp({ PHAT_PROXY_GUARD: 'proxy' })
  await get('http://unresolved.example/')
  expect(tunnels).toEqual(['unresolved.example:80'])
})

test('RPC and mail use the proxy too, and this machine is reached directly', async () => {
  const { source, tunnels, get } = await setUp({}, (target) => `200 OK\r\n\r\n${target.endsWith(':587') ? '220 ready' : ''}`)
  const before = getGlobalDispatcher()
  onTestFinished(() => setGlobalDispatcher(before))
  applyProxyToFetch()
  await (await fetch('http://rpc.example:8545/')).text()
  await guardedFetch(undefined, resolve)('http://source.example:8546/')
  const mail = await guardedSocket(undefined, resolve)('source.example', 587)
  expect(String(await once(mail, 'data'))).toBe('220 ready')
  await Promise.all([get(source.origin), fetch(source.origin).then((reply) => reply.text())])
  expect(tunnels).toEqual(['rpc.example:8545', '93.184.216.34:8546', '93.184.216.34:587'])
})

test('a refusal says what to do, and names neither the proxy nor its credentials', async () => {
  const { get } = await setUp({ PHAT_PROXY_URL: 'http://ann:hunter2@AT' })
  await expect(get('http://source.example/')).rejects.toMatchObject({
    code: 'http_unreachable',
    message: 'source.example cannot be reached: the outgoing proxy answered 407, so PHAT_PROXY_URL needs a valid user and password.',
  })
})

test('the proxy is off unless asked for, and bypasses listed hosts and the installation’s services', () => {
  expect(proxyFromEnv({ HTTPS_PROXY: 'http://proxy:3128', PHAT_PROXY_GUARD: 'proxy' })).toBeUndefined()
  const env = {
    PHAT_PROXY_URL: 'http://proxy:3128',
    PHAT_PROXY_BYPASS: 'Geth:8545, *.corp.example,[fd00::1]',
    ENGINE_URL: 'http://engine:9464',
  }
  const isDirect = (endpoint: string) => proxyFromEnv(env)?.isDirect(endpoint.split(' ')[0] ?? '', Number(endpoint.split(' ')[1]))
  const direct = ['geth 8545', 'a.corp.example 443', 'fd00::1 80', 'engine 9464', '::1 1']
  expect([...direct, 'geth 443', 'evilcorp.example 443', 'engine 80'].filter(isDirect)).toEqual(direct)
})

test.each([
  { PHAT_PROXY_URL: 'ann:hunter2@proxy:3128' },
  { PHAT_PROXY_URL: 'socks5://ann:hunter2@proxy:1080' },
  { PHAT_PROXY_URL: 'http://ann:hunter2%@proxy:3128' },
  { PHAT_PROXY_URL: 'http://ann:12#hunter2@proxy:3128' },
  { PHAT_PROXY_BYPASS: 'http://ann:hunter2@geth' },
  { PHAT_PROXY_GUARD: 'hunter2' },
])('%j is refused without being quoted', (env) => {
  const read = () => proxyFromEnv({ PHAT_PROXY_URL: 'http://proxy:3128', ...env })
  expect(read).toThrow(Object.keys(env)[0])
  expect(read).not.toThrow('hunter2')
})

test('a proxy that forbids the tunnel is not asked for the host’s other addresses', async () => {
  const { tunnels, get } = await setUp({}, () => '403 Forbidden\r\n\r\n')
  await expect(get('http://source.example/')).rejects.toThrow('allow CONNECT to IP addresses')
  expect(tunnels).toHaveLength(1)
})
