import type { CodeGroup } from './entry'

/** Errors of the API client, and of the commands that call an installation. */
export const remoteCodes: CodeGroup = {
  id: 'remote',
  title: 'API client and phat deploy',
  text: 'These errors arise on the machine that calls an installation, from a script or the command line.',
  codes: {
    server_unreachable: {
      title: 'The connection to the installation failed',
      cause: 'The host name did not resolve, the connection was refused or cut, or the certificate is not trusted.',
      remedy: 'Check the URL and that the installation is running. A request that was cut may have taken effect.',
    },
    server_timeout: {
      title: 'The installation did not reply in time',
      cause: 'No complete reply arrived within the client’s timeout.',
      remedy: 'Check whether the request took effect, and try again. In a script, raise timeoutMs.',
    },
    server_redirect: {
      title: 'The URL redirects elsewhere',
      cause: 'The reply redirects to another origin, such as from http to https or to a sign-in page. The token is never sent there.',
      remedy: 'Use the installation’s final URL, and let API requests pass any sign-in proxy.',
    },
    reply_unexpected: {
      title: 'The reply is not what the API returns',
      cause: 'A proxy or another server replied, or the description of a deployment does not match what its owner signed.',
      remedy:
        'Check the URL with its base path, and that the installation is running. Use the same version of the phat-bricks package as the installation.',
    },
    upgrade_needed: {
      title: 'A newer version of Phat Bricks is needed',
      cause:
        'Signed terms, a proposal, a bundle or evidence use a feature that this version does not know. It can neither confirm nor refute them.',
      remedy:
        'Upgrade the command or node that reports this to the installation’s version. Until then, you can pause a deployment by its id.',
    },
    key_invalid: {
      title: 'The key file has no valid key',
      cause: 'The file is empty, has a mistyped mnemonic, or has something other than one key.',
      remedy: 'Put exactly one key in the file. The key can be a mnemonic, a secret URI, a 32-byte hex seed or a Polkadot.js JSON export.',
    },
    key_password_wrong: {
      title: 'Missing or wrong password for the key file',
      cause: 'The key file is an encrypted JSON export, and no password that decrypts it was given.',
      remedy: 'Type the password, pass a file with --password-file, or set PHAT_KEY_PASSWORD.',
    },
    project_exists: {
      title: 'The folder already has a project',
      cause: 'The folder already has a file that “phat init” would create, and the command never overwrites files.',
      remedy: 'Name another folder.',
    },
    module_failed: {
      title: 'The workflow’s module could not be loaded',
      cause: 'The TypeScript or JavaScript file has a syntax error, throws, imports something missing, or has no default export.',
      remedy: 'Fix the error in the message, and export the workflow with “export default”.',
    },
    deployment_ambiguous: {
      title: 'Several deployments have this name',
      cause: 'phat deploy finds a deployment by its owner and name, and the key owns more than one with the workflow’s name.',
      remedy: 'Choose one with --deployment ID, or close the others.',
    },
  },
}
