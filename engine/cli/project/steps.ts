import { LOCAL_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { DEMO_API_KEY, DEMO_HOST } from '../../../bricks/kit/http/demo-host'

const PHAT = 'npx --no-install phat'
const ACCESS = '--url http://127.0.0.1:3000 --key-file owner.key'

export const SECRET = 'PRICE_API_KEY'
export const TEST = 'node --import phat-bricks/register --test feed.test.ts'
export const SET_SECRET = `secrets set ${SECRET} --host ${DEMO_HOST}`
export const DEPLOY = `deploy feed.ts --history ${LOCAL_CHAIN}=full --controller ${LOCAL_CHAIN}=none`

/** The commands that take a new project from its test to a closed deployment, as a shell script. */
export const NEXT_STEPS = `# Test the workflow, without a network.
${TEST}
# Start an installation in a second terminal, and leave it running.
${PHAT} start
# Create the owner’s key. It needs no registration or funds. Keep a copy, because only this key controls the deployment.
(umask 077 && set -C && openssl rand -hex 32 > owner.key)
# Store the demo market’s API key. For a real key, leave out the echo and type it at the prompt.
echo ${DEMO_API_KEY} | ${PHAT} ${SET_SECRET} ${ACCESS}
# Deploy. You cannot change --history or --controller later. The controller can move the feed, so on a real chain, give an address.
${PHAT} ${DEPLOY} ${ACCESS}
# Run it now.
${PHAT} deployments run feed.ts --follow ${ACCESS}
# Change everyMs in feed.ts, then upgrade. The feed keeps its address, and the deployment keeps its settings.
${PHAT} deploy feed.ts ${ACCESS}
# Close the deployment permanently.
${PHAT} deployments close feed.ts ${ACCESS}`
