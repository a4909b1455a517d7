import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promtool } from '@/engine/host/telemetry/promtool.fixture'

const GROUP_SIZE = 300

const manual = readFileSync(new URL('../../../docs/monitoring.md', import.meta.url), 'utf8')

/**
 * Evaluates the manual’s rules in one run of promtool. Each instance gives its scrapes in turn, one a minute. Returns the alerts that fire
 * for each instance after ten minutes, as a name and a cause.
 */
export function firingRules(instances: readonly (readonly string[])[]): string[][] {
  const series = instances.map((scrapes, instance) => {
    const samples = scrapes.map((text) => new Map([...text.matchAll(/^(phat_\S+) (\S+)$/gm)].map(([, name = '', value]) => [name, value])))
    // Only the first instance keeps its zeros, which would otherwise be most of promtool’s work.
    const names = [...(samples[0]?.keys() ?? [])].filter((name) => instance === 0 || samples.some((one) => one.get(name) !== '0'))
    return names.map((name) => ({
      series: `${name.endsWith('}') ? `${name.slice(0, -1)},` : `${name}{`}job="phat",instance="${instance}"}`,
      values: Array.from({ length: 11 }, (_, minute) => samples[minute % samples.length]?.get(name)).join(' '),
    }))
  })
  // The test expects no alert, so promtool prints all of them.
  const query = { expr: 'ALERTS{alertstate="firing"}', eval_time: '10m', exp_samples: [] }
  // A query of promtool may load only so many samples.
  const tests = Array.from({ length: Math.ceil(series.length / GROUP_SIZE) }, (_, group) => ({
    interval: '1m',
    input_series: series.slice(group * GROUP_SIZE, (group + 1) * GROUP_SIZE).flat(),
    promql_expr_test: [query],
  }))
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-rules-'))
  try {
    writeFileSync(path.join(folder, 'rules.yml'), /```yaml\n(groups:.*?)```/s.exec(manual)?.[1] ?? '')
    writeFileSync(path.join(folder, 'test.yml'), JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: '5m', tests }))
    const { output } = promtool(['test', 'rules', path.join(folder, 'test.yml')])
    if (!output.includes('got:')) throw new Error(`promtool listed no alerts: ${output}`)
    const firing = instances.map((): string[] => [])
    for (const [, name, cause = '', instance] of output.matchAll(/alertname="(\w+)"[^}]*?(?:cause="(\w+)", )?instance="(\d+)"/g))
      firing[Number(instance)]?.push(`${name} ${cause}`.trim())
    return firing.map((names) => names.sort())
  } finally {
    rmSync(folder, { recursive: true })
  }
}
