// The Vitest configuration with which add-inputs.mjs collects the calls that tests make to bricks.
import path from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { nativeCrypto } from '../../test-native-crypto.mjs'

const root = path.resolve(import.meta.dirname, '../../..')

export default defineConfig({
  root,
  plugins: [nativeCrypto],
  resolve: { alias: { '@': root } },
  test: {
    include: ['bricks/**/*.test.ts', 'engine/workflow/source/confirm-source.test.ts'],
    exclude: [...configDefaults.exclude, '**/*.{integration,system,long}.test.*'],
    setupFiles: ['scripts/test-worker.mjs', path.join(import.meta.dirname, 'harvest-setup.mjs')],
    maxWorkers: 2,
    isolate: false,
    restoreMocks: true,
    unstubEnvs: true,
    unstubGlobals: true,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
})
