import { existsSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import packageJson from '../../../package.json'
import { type Command, EXIT, UsageError } from '../command'
import { createProject } from '../project/create-project'
import { NEXT_STEPS } from '../project/steps'

/** `phat init`: creates a project, and prints the commands that follow. */
export const command: Command = {
  help: `phat init [FOLDER]

Creates a project in FOLDER, or in the current folder. The project has a TypeScript workflow that uses an API key. It also has a test, a consumer contract and a CI file.
Prints the commands that test, deploy, run, upgrade and close the workflow. It overwrites nothing, and adds its lines to an existing .gitignore.`,
  async run(args) {
    const [folder = '.', ...surplus] = parseArgs({ args, allowPositionals: true }).positionals
    if (surplus.length > 0) throw new UsageError('Specify one folder at most.')
    const written = createProject(path.resolve(folder))
    console.log([`Wrote ${written.join(', ')}. Next:`, '', ...preparations(folder), NEXT_STEPS].join('\n'))
    return EXIT.ok
  },
}

function preparations(project: string): string[] {
  const missing = ['phat-bricks', 'phat-bricks-contracts'].filter((name) => !existsSync(path.join(project, 'node_modules', name)))
  const tarballs = missing.map((name) => `./${name}-${packageJson.version}.tgz`)
  return [
    ...(path.resolve(project) === process.cwd() ? [] : [`cd ${shellWord(project)}`]),
    ...(missing.length > 0
      ? ['# The packages are not on npm. Copy their tarballs into the project, and install those.', `npm install ${tarballs.join(' ')}`]
      : []),
  ]
}

const shellWord = (text: string): string => (/^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`)
