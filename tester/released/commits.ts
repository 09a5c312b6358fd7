/** The commit of each release, oldest first. */
export const COMMITS = {
  "0.1": "dee4477",
  "0.2": "c199cce4",
  "0.3": "fb025b1c",
  "0.4": "7326c468",
  "0.5": "22279ba5",
  "0.6": "80e2fd33",
  "0.7": "30fb20d04",
  "0.8": "f20889a99",
  "0.9": "8fa9d1406",
  "0.10": "a07efb6b5",
  "0.11": "6c4d9fbc9",
  "0.12": "891ec89bb",
  "0.13": "2c27683fd",
  "0.14": "a5f4ff35c",
};
