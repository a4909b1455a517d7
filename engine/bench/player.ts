import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'

/** An installation that runs rounds. */
export interface Player {
  child: ChildProcess
  ask<Answer>(what: string): Promise<Answer>
}

/** Starts the version in a folder. Each version runs its own `rounds.ts`, built like its programs. */
export async function startPlayer(root: string): Promise<Player> {
  const build = "await (await import('./scripts/build/test-programs.mjs')).provideBenchPrograms(process.cwd())"
  execFileSync(process.execPath, ['--input-type=module', '-e', build], { cwd: root, stdio: 'inherit' })
  const child = spawn(process.execPath, ['.cache/bench/programs/rounds.js'], { cwd: root, stdio: ['pipe', 'pipe', 'inherit'] })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const answer = async () => {
    for (;;) {
      const { value, done } = await lines.next()
      if (done) throw new Error(`The engine of ${root} ended.`)
      if (value.startsWith('{')) return JSON.parse(value)
    }
  }
  await answer()
  return {
    child,
    ask(what) {
      child.stdin.write(`${what}\n`)
      return answer()
    },
  }
}
