import type { SafeCallsConfig } from './config'
import { shared } from './definition'
import { maxItemsOf } from './gas'

/** Version 1 pays a list in one report, all or nothing. */
export default {
  ...shared,
  replaced: {
    differs: (config: SafeCallsConfig) =>
      config.forEach
        ? `This version pays nothing if one item fails, or if the list has more than ${maxItemsOf(config)} items, including paid ones. It also pays another spelling of an id again. Version 2 pays each item independently, and keeps the paid ids.`
        : undefined,
  },
}
