# The grader for Classroom 50 and PrairieLearn. It has no hidden tests, so the image may be public.
#
#   docker build --tag YOUR-REGISTRY/raftlab .
FROM node:26-bookworm-slim

# Classroom 50 runs its whole job in this image, with curl, git, gh and python3.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends bubblewrap ca-certificates curl gh git python3 unzip util-linux \
  && rm -rf /var/lib/apt/lists/*

# The course's Go, with its standard library compiled, so that no submission waits for that. A course without Go can delete this block.
COPY kit/.go-version /tmp/go-version
ENV GOCACHE=/var/cache/go
RUN curl --fail --silent --show-error --location \
    "https://go.dev/dl/go$(tr -d 'go[:space:]' < /tmp/go-version).linux-$(dpkg --print-architecture).tar.gz" \
    | tar --extract --gzip --directory /usr/local \
  && ln -s /usr/local/go/bin/go /usr/local/bin/go \
  && CGO_ENABLED=0 GOOS=wasip1 GOARCH=wasm go list -e -export -trimpath std > /dev/null

WORKDIR /kit
COPY kit/ ./
RUN npm ci --ignore-scripts --no-audit --no-fund
# An image that can't grade fails here. This also compiles the kit's own Go code.
RUN node .raftlab/cli.js doctor
