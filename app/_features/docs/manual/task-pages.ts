/** The pages in `docs/`, in reading order. Those of Start, Build and Operate each show one way through a task. */
export const taskGroups = [
  {
    title: 'Start',
    pages: [
      { id: 'install', title: 'Installation', icon: 'box', text: 'Start Phat Bricks on your own machine with two commands.' },
      {
        id: 'getting-started',
        title: 'Getting started',
        icon: 'hand',
        text: 'Build an ETH/USD price feed, deploy it, and read it from Solidity.',
      },
      {
        id: 'editor',
        title: 'Wire a workflow by hand',
        icon: 'waypoints',
        text: 'Fetch a value, test it, call a contract, and deploy a change.',
      },
    ],
  },
  {
    title: 'Build',
    pages: [
      {
        id: 'several-apis',
        title: 'A price from several APIs',
        icon: 'sigma',
        text: 'Publish a value from your own API or the median of several, and move the feed to another API.',
      },
      {
        id: 'token-price',
        title: 'A token’s price by its address',
        icon: 'percent',
        text: 'Price a token from its pools and from exchanges.',
      },
      {
        id: 'lending',
        title: 'Price a lending market',
        icon: 'percent',
        text: 'Build a price feed for Aave, Morpho, Compound, Euler or Liquity, and have it checked.',
      },
      {
        id: 'keepers',
        title: 'Keepers and alerts',
        icon: 'timer',
        text: 'Call a contract while a condition holds, or get a message about a large transfer.',
      },
      { id: 'chain-triggers', title: 'React to a chain event', icon: 'radio', text: 'Start a run for each matching event of a contract.' },
      {
        id: 'entered-values',
        title: 'Entered values and final results',
        icon: 'signature',
        text: 'Publish a value that you type, or write a final score once.',
      },
      { id: 'messages', title: 'Send a message', icon: 'send', text: 'Send a value to a webhook, Slack, Discord, Telegram or e-mail.' },
      {
        id: 'payments',
        title: 'Pay a list',
        icon: 'vault',
        text: 'Pay each row of a JSON or CSV list once from a Safe, and download a statement.',
      },
      {
        id: 'contracts',
        title: 'Use a feed or a report in your contract',
        icon: 'braces',
        text: 'Follow an example of a consumer contract that reads a feed or receives a report, and test it with mocks.',
      },
      {
        id: 'chainlink',
        title: 'Migrate from Chainlink',
        icon: 'timer',
        text: 'Move a Functions consumer, or replace price feeds, Automation, Any API, VRF or CRE.',
      },
      {
        id: 'polkadot',
        title: 'Publish a feed on Polkadot',
        icon: 'link',
        text: 'Read a Substrate chain, and write the value to a feed on an Asset Hub.',
      },
      { id: 'reuse', title: 'Templates', icon: 'blocks', text: 'Start from a template, and save your own for your team.' },
      {
        id: 'importing',
        title: 'Import a job or flow',
        icon: 'upload',
        text: 'Convert a Chainlink job, a Switchboard feed, or an n8n or Node-RED flow.',
      },
      {
        id: 'typescript',
        title: 'TypeScript and CI',
        icon: 'code',
        text: 'Write a workflow in TypeScript, test it, and deploy it from a pipeline.',
      },
      { id: 'testing', title: 'Testing', icon: 'gauge', text: 'Stress-test a feed, backtest its cost, and rehearse an upgrade.' },
      { id: 'go-live', title: 'Go live', icon: 'shield-check', text: 'Take a workflow from the local chain to a testnet or mainnet.' },
    ],
  },
  {
    title: 'Operate',
    pages: [
      {
        id: 'chains',
        title: 'Add a chain',
        icon: 'link',
        text: 'Connect a testnet or mainnet, fund its two accounts, test it and limit its spending.',
      },
      {
        id: 'deployment-health',
        title: 'Alerts and health',
        icon: 'activity',
        text: 'Get an alert when a feed breaks, find the cause and repair it.',
      },
      {
        id: 'monitoring',
        title: 'Monitor the installation',
        icon: 'gauge',
        text: 'Check the installation’s health, and watch it with an outside monitor and Prometheus.',
      },
      {
        id: 'backup',
        title: 'Backup and restore',
        icon: 'database',
        text: 'Make a backup, schedule it, and restore it here or on a new server.',
      },
      { id: 'upgrading', title: 'Upgrading', icon: 'history', text: 'Install a new version of Phat Bricks, and upgrade outdated bricks.' },
      { id: 'team', title: 'Team and HTTPS', icon: 'key-round', text: 'Allow remote access over HTTPS, and invite your team.' },
      { id: 'approvers', title: 'Approvers', icon: 'signature', text: 'Require several keys to change a deployment.' },
      {
        id: 'operators',
        title: 'Use independent operators',
        icon: 'shield-check',
        text: 'Invite operators, have their nodes run your deployment, and replace one.',
      },
      { id: 'nodes', title: 'Run a node', icon: 'radio', text: 'Join an installation as an operator, with your own machine and key.' },
      { id: 'scaling', title: 'Scaling', icon: 'layers', text: 'Handle more runs with more threads, and with engines on other machines.' },
      {
        id: 'troubleshooting',
        title: 'Troubleshooting',
        icon: 'filter',
        text: 'Stale feeds, wrong values, failed runs, missed payments and startup errors.',
      },
    ],
  },
  {
    title: 'Understand',
    pages: [
      { id: 'concepts', title: 'Concepts', icon: 'blocks', text: 'How a run works, and the terms that everyone needs.' },
      { id: 'trust', title: 'Security', icon: 'shield-check', text: 'What is real, whom you trust, and who could cheat.' },
      {
        id: 'known-limitations',
        title: 'Known limitations',
        icon: 'list',
        text: 'This version’s known faults, most harmful first, with workarounds.',
      },
    ],
  },
] as const
