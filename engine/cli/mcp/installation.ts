import { Fault } from '../../../bricks/kit'
import type { Client } from '../../sdk/client'

/** The installation that the server works with. The operations are listed, so that no tool can submit a signed action. */
export interface Installation {
  client: Pick<
    Client,
    | 'listTemplates'
    | 'getTemplate'
    | 'listCustomBricks'
    | 'getWorkflow'
    | 'createWorkflow'
    | 'saveWorkflow'
    | 'listRuns'
    | 'getRun'
    | 'listChains'
    | 'getDeployment'
    | 'listOpenItems'
    | 'quote'
    | 'compile'
    | 'listNodeOperators'
  >
  /** Its URL without a trailing slash. */
  url: string
}

/** @throws {Fault} `no_installation` if the server was started without one. */
export function requireInstallation(installation: Installation | undefined): Installation {
  if (installation) return installation
  throw new Fault('no_installation', 'This tool needs an installation, but the MCP server was started without one.', {
    remedy: 'Start “phat mcp” with --url or PHAT_URL.',
  })
}
