/** A source’s response in the inspector. */
export const responseTexts = {
  title: 'Response',
  sample: 'Sample',
  fetch: 'Fetch',
  fetching: 'Fetching the response…',
  prompt: 'Press Enter to see the response.',
  needsRun: 'This request depends on other bricks, so Enter starts a dry run up to here.',
  pick: 'Click or drag a field to make it a value.',
  fetchedAt: (time: string) => `fetched ${time}`,
  noUrl: 'Enter a full URL first, such as https://api.example.com/price.',
  confirmSend: (method: string) => `A ${method} request may change something at this address. Every worker also sends it in each run.`,
  send: (method: string) => `Send ${method}`,
  webPage: {
    message: 'This is a web page, not JSON. Use the URL of the site’s API, which may need a key. A table in a page can be read as text.',
    fix: 'Read the page as text',
  },
  question: 'Check how runs should read this field.',
  added: (name: string) => `Added the value ${name}.`,
  exists: (name: string) => `${name} is a value already.`,
  notWired: 'The value was added, but not wired',
  back: 'Back to the response',
  noMaxAge: 'Nothing checks how old the value is. Confirm it again to set a max age.',
} as const
