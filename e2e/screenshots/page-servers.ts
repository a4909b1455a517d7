import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect } from './shared-steps'

/** A server that a page of the manual has its reader start. */
export interface PageServer {
  /** Waits until the server has printed a text, and returns all its output. */
  printed(text: string): Promise<string>
  stop(): Promise<void>
}

/** The private hosts that a page’s example allows, which is the first setting of PHAT_ALLOW_HOSTS on the page. */
export const allowedHostsOf = (markdown: string): string[] => /^PHAT_ALLOW_HOSTS=(\S+)/m.exec(markdown)?.[1]?.split(',') ?? []

/** Runs the page’s `node -e '…'` command that contains `text`, and waits for its first output, which says that it is listening. */
export async function startPageServer(markdown: string, text: string): Promise<PageServer> {
  const code = [...markdown.matchAll(/^node -e '([^']+)'/gm)].map(([, code = '']) => code).find((code) => code.includes(text))
  if (code === undefined) throw new Error(`The page has no node -e command that contains “${text}”.`)
  const child = spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  let output = ''
  child.stdout.on('data', (chunk) => {
    output += chunk
  })
  const isListening = await Promise.race([once(child.stdout, 'data').then(() => true), closed.then(() => false)])
  if (!isListening) throw new Error(`The command that contains “${text}” ended. Is its port in use?`)
  return {
    async printed(expected) {
      await expect.poll(() => output, { timeout: 120_000 }).toContain(expected)
      return output
    },
    async stop() {
      child.kill()
      await closed
    },
  }
}
