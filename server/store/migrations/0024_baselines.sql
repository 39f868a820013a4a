-- The rows that a year tracks while this adopted version is in force, as JSON. Stored at adoption, so no later reader changes them.
CREATE TABLE baselines (
  plan TEXT PRIMARY KEY REFERENCES plans(id),
  baseline TEXT NOT NULL
);
