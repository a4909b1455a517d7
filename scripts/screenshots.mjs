// npm run screenshots: every page and state, in both themes and two widths, into test-results/screenshots; arguments choose among them.
// With --docs, it retakes the pictures of the README and the manual instead; arguments then name pages.
import { register } from 'tsx/esm/api'

register()
const words = process.argv.slice(2)

try {
  if (words.includes('--docs')) {
    const { takeDocsPictures } = await import('../e2e/screenshots/take-docs.ts')
    if (!(await takeDocsPictures(words.filter((word) => word !== '--docs')))) process.exitCode = 1
  } else {
    const { takeScreenshots } = await import('../e2e/screenshots/take.ts')
    if (!(await takeScreenshots(words))) process.exitCode = 1
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
