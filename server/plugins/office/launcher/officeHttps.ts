import type { HttpsStatus } from '#shared/plugins/office/settings.ts'
import type { Https } from '../../../features/deps.ts'
import { errorCode } from '../../../lib/errors.ts'
import { Mutex } from '../../../lib/mutex.ts'
import type { Network } from '../../../startServer.ts'
import type { StoredSettings } from './storedSettings.ts'

type Options = {
  https: Https
  network: Network
  settings: StoredSettings
  onFault: (cause: unknown) => void
}

/** Runs https while it is switched on and the server is open to the office. If it cannot, http goes on alone. */
export class OfficeHttps {
  private readonly options: Options
  private readonly mutex = new Mutex()
  private failure: HttpsStatus['failure'] = null

  constructor(options: Options) {
    this.options = options
  }

  async setOn(isOn: boolean): Promise<void> {
    await this.options.settings.save({ usesHttps: isOn })
    await this.follow()
  }

  /** Call when the network has changed. */
  follow(): Promise<void> {
    const { https, network, settings, onFault } = this.options
    return this.mutex.run(async () => {
      this.failure = null
      if (!settings.values.usesHttps || !network.config.lan) return https.stop()
      try {
        await https.start(network.config.host, this.port())
      } catch (cause) {
        onFault(cause)
        this.failure = errorCode(cause) === 'EADDRINUSE' ? 'port-busy' : 'not-saved'
      }
    })
  }

  status(): HttpsStatus {
    const { https, settings } = this.options
    return { isOn: settings.values.usesHttps, port: this.port(), offer: https.offer(), failure: this.failure }
  }

  /** Never a free one at random: browsers keep their offline copies per port. */
  private port(): number {
    const { config, port } = this.options.network
    return config.httpsPort ?? port + 1
  }
}
