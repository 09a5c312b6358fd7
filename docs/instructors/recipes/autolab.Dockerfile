# The image for Autolab: the Dockerfile's image, plus the users and programs that Tango needs.
#
# Build it on Tango's machine, where Tango's installation created autograding_image. In the kit's folder:
#
#   docker build --file docs/instructors/recipes/Dockerfile --tag raftlab .
#   docker build --tag raftlab_autolab - < docs/instructors/recipes/autolab.Dockerfile
FROM autograding_image AS tango

FROM raftlab

# autodriver kills a job's processes with pkill, from procps.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends procps \
  && rm -rf /var/lib/apt/lists/*

# The user autolab starts autodriver, which becomes root, and then runs make as the user autograde.
COPY --from=tango /usr/bin/autodriver /usr/bin/autodriver
RUN chmod +s /usr/bin/autodriver \
  && useradd autolab \
  && useradd autograde \
  && install --directory --owner autolab --group autolab /home/autolab /home/output \
  && install --directory --owner autograde --group autograde /home/autograde

# Go writes to its cache, and starts a thread per core, while Tango limits a job's threads.
RUN mkdir -p /var/cache/go && chown -R autograde:autograde /var/cache/go
ENV GOMAXPROCS=2

# Tango's command is `sh -c …`, with paths relative to /home.
WORKDIR /home
ENTRYPOINT []
