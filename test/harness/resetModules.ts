import { vi } from 'vitest'

// The client keeps state in its modules, so each test file gets fresh ones. All others stay loaded.
vi.resetModules()
