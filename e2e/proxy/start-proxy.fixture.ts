import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { expect, request } from '@playwright/test'

const manual = readFileSync(path.resolve(import.meta.dirname, '../../docs/reference/reverse-proxy.md'), 'utf8')
// Debian keeps nginx where only root looks.
const PATH = `${process.env.PATH}${path.delimiter}/usr/sbin`
const TEMPORARY = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`).join(' ')

/** What stands around the manual’s text keeps a proxy on loopback and in its folder. */
const PROXIES = {
  nginx: {
    language: 'nginx',
    whole: (text: string, port: number) =>
      `daemon off; pid pid; events {} http { access_log off; ${TEMPORARY}\n${text.replace('listen 443', `listen 127.0.0.1:${port}`)} }`,
    args: (file: string) => ['-p', path.dirname(file), '-e', 'stderr', '-c', file],
  },
  caddy: {
    language: 'caddyfile',
    whole: (text: string, port: number) =>
      `{\nadmin off\nauto_https off\n}\n${text.replace('localhost {', `https://localhost:${port} {\nbind 127.0.0.1\ntls cert.pem key.pem`)}`,
    args: (file: string) => ['run', '--adapter', 'caddyfile', '--config', file],
  },
  traefik: {
    language: 'yaml',
    whole: (text: string) => text,
    args: (file: string, port: number) => [
      `--entrypoints.websecure.address=127.0.0.1:${port}`,
      `--providers.file.filename=${file}`,
      '--global.checknewversion=false',
    ],
  },
}
type Name = keyof typeof PROXIES

/** Whether this machine has the program. */
export const isInstalled = (name: Name): boolean => spawnSync(name, ['-h'], { env: { ...process.env, PATH } }).error === undefined

/** Starts a proxy before the app at `url`, as the manual configures it: only name, ports and certificate differ, and what `change` changes. */
export async function startProxy(name: Name, url: string, change = (text: string) => text) {
  if (!isInstalled(name)) throw new Error(`This test needs ${name}. On Debian: apt-get install ${name}`)
  const { language, whole, args } = PROXIES[name]
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-proxy-'))
  // Started by root, nginx works as another user.
  chmodSync(folder, 0o711)
  const certify = 'req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=localhost -addext subjectAltName=DNS:localhost'
  execFileSync('openssl', certify.split(' '), { cwd: folder, stdio: 'pipe' })
  const [shown = ''] = manual.split(`\`\`\`${language}\n`)[1]?.split('```') ?? []
  const text = shown.replaceAll('example.com', 'localhost').replaceAll('/etc/ssl/phat', folder).replace('127.0.0.1:3000', new URL(url).host)
  const port = await freePort()
  const file = path.join(folder, `phat.${language}`)
  writeFileSync(file, whole(change(text), port))
  const env = { ...process.env, PATH, XDG_CONFIG_HOME: folder, XDG_DATA_HOME: folder }
  const child = spawn(name, args(file, port), { cwd: folder, env })
  let said = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (part) => {
      said += part
    })
  const ended = new Promise((resolve) => child.once('close', resolve))
  async function stop() {
    child.kill('SIGTERM')
    await ended
    rmSync(folder, { recursive: true, force: true })
  }
  const outside = `https://localhost:${port}${new URL(url).pathname.replace(/\/$/, '')}`
  const client = await request.newContext({ ignoreHTTPSErrors: true })
  try {
    // Any answer of the app’s own.
    await expect(async () => expect((await client.get(`${outside}/login`)).headers()).toHaveProperty('x-frame-options')).toPass({
      timeout: 60_000,
    })
  } catch (cause) {
    await stop()
    throw new Error(`${name} does not lead to the app. It said:\n${said}`, { cause })
  } finally {
    await client.dispose()
  }
  return { url: outside, stop }
}

/** Finds an unused port, because a proxy's configuration file has to name one. */
function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().once('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0))
    })
  })
}
