import type { Page } from '@playwright/test'

/** A sentence that leaves nothing to ask. */
export const FEED_SENTENCE = 'ETH/USD from three exchanges every minute, write when it moves 0.5 %'

/** A Chainlink feed over two exchanges and an adapter that only its own node knew. */
export const FEED_JOB = String.raw`type = "fluxmonitor"
schemaVersion = 1
name = "BTC / USD of the old node"
contractAddress = "0x3cCad4715152693fE3BC4460591e3D3Fbd071b42"
threshold = 0.5
idleTimerPeriod = "1h"
pollTimerPeriod = "1m"
observationSource = """
  a [type=http method=GET url="https://api.kraken.com/0/public/Ticker?pair=XBTUSD"]
  a_parse [type=jsonparse path="result,XXBTZUSD,c,0"]
  b [type=http method=GET url="https://api.exchange.coinbase.com/products/BTC-USD/ticker"]
  b_parse [type=jsonparse path="price"]
  c [type=bridge name="house-prices" requestData="{\\"data\\":{\\"from\\":\\"BTC\\",\\"to\\":\\"USD\\"}}"]
  c_parse [type=jsonparse path="result"]
  middle [type=median]
  scale [type=multiply times=100000000]
  a -> a_parse -> middle
  b -> b_parse -> middle
  c -> c_parse -> middle
  middle -> scale
"""
`

/** In the dry runs of a page’s drafts every source but the demo market refuses, unasked: the same with and without internet. */
export async function withoutLiveSources(page: Page): Promise<void> {
  await page.route('**/api/v1/dry-runs', async (route) => {
    const { graph } = route.request().postDataJSON()
    try {
      const { permissions } = await (await page.request.post('/api/v1/compile', { data: { graph } })).json()
      const live: string[] = permissions.hosts.filter((host: string) => host !== 'market.demo.invalid')
      await route.continue({ postData: { graph, sources: Object.fromEntries(live.map((host) => [host, { fault: '451' }])) } })
    } catch (error) {
      // A journey may end while a dry run starts.
      if (!/closed|disposed|ended/.test(String(error))) throw error
    }
  })
}

/** Drops a file in the middle of the page. */
export async function dropFile(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([file.text], file.name))
      const drop = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true })
      document.elementFromPoint(innerWidth / 2, innerHeight / 2)?.dispatchEvent(drop)
    },
    { name, text },
  )
}
