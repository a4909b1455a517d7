import { once } from 'node:events'
import { parseArgs } from 'node:util'
import { serveStdio } from '@modelcontextprotocol/server/stdio'
import { type Command, EXIT } from '../command'
import { createMcpServer } from '../mcp/server'
import { connect, REMOTE_OPTIONS } from '../remote'

/** `phat mcp`: the Model Context Protocol server, on standard input and output. */
export const command: Command = {
  help: `phat mcp [--url URL] [--token-file FILE]

Lets an assistant search bricks and templates, compile, dry-run, stress-test and save workflows, and explain failed runs. It cannot deploy.
The assistant’s client starts this command and speaks the Model Context Protocol on its standard input and output.
Saving and explaining need an installation:
  --url URL          the installation (default: PHAT_URL)
  --token-file FILE  a file with an API token (default: the token in PHAT_TOKEN)`,
  async run(args) {
    const { values } = parseArgs({ args, options: REMOTE_OPTIONS })
    const installation = (values.url ?? process.env.PHAT_URL) ? connect(values) : undefined
    const ended = once(process.stdin, 'end')
    // The client’s first message selects the revision of the protocol.
    const server = serveStdio(() => createMcpServer(installation), { onerror: ({ message }) => console.error(message) })
    await ended
    await server.close()
    return EXIT.ok
  },
}
