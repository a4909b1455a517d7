import { spawnSync } from 'node:child_process'
import { findTool } from '../../../scripts/test-tools.mjs'

/** Runs Prometheus’s `promtool`, and returns its exit code with everything that it printed. */
export function promtool(args: string[], input = ''): { status: number | null; output: string } {
  const { status, stdout, stderr } = spawnSync(findTool('promtool'), args, { input, encoding: 'utf8' })
  return { status, output: stdout + stderr }
}

/** Checks the syntax and naming conventions of a `/metrics` response. The output lists the problems. */
export const lintMetrics = (text: string) => promtool(['check', 'metrics'], text)
