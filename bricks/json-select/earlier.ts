import { type Brick, compilePath, type ExecuteContext } from '../kit'
import type { JsonSelectConfig } from './config'
import { asJson, takeFrom } from './take-from'

/** Version 1 of the brick, in which members called by whole numbers came before the others. */
export const firstVersion = (newest: Brick): Brick => ({
  ...newest,
  version: 1,
  replaced: {
    differs: ({ path, take }: JsonSelectConfig) =>
      path.includes('.*') && take !== 'one'
        ? 'Members called by whole numbers, such as “2025”, come first here and in rising order. Version 2 takes members in the order of the source.'
        : undefined,
  },
  execute: ({ config, inputs, explain }: ExecuteContext<JsonSelectConfig, never>) =>
    takeFrom(compilePath(config.path).select(asJson(inputs.json)), config, explain),
})
