// The child process of `providePrograms`. If the build fails, it prints the reason to stdout, from where its parent reports it.
import { providePrograms } from './programs.mjs'

const [root = '', programs = '', into = ''] = process.argv.slice(2)
try {
  await providePrograms(root, { programs: JSON.parse(programs), into })
} catch (error) {
  console.log(error instanceof Error ? error.message : String(error))
  process.exitCode = 1
}
